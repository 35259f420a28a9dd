package io.everbook.engine.admin;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.DefinitionPublisher;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.ChangeInstrumentDecoder;
import io.everbook.protocol.ChangeInstrumentRulesDecoder;
import io.everbook.protocol.ChangeInstrumentTermsDecoder;
import io.everbook.protocol.DefineAssetDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/** Changes instruments and removes them, with the stated effect on their orders (INS-1). */
public final class InstrumentCommands {
    private final EngineState state;
    private final ExtensionCalls extensions;
    private final AssetUnits units;
    private final StateTransitions transitions;
    private final BulkCancellations bulkCancels;
    private final DirectoryCommands directory;
    private final DefinitionPublisher definitions;
    private final MarketPublisher events;
    private final AccessPublisher responses;
    private final DefineAssetDecoder asset = new DefineAssetDecoder();
    private final ChangeInstrumentDecoder filters = new ChangeInstrumentDecoder();
    private final ChangeInstrumentTermsDecoder terms = new ChangeInstrumentTermsDecoder();

    public InstrumentCommands(
        final EngineState state,
        final StateTransitions transitions,
        final BulkCancellations bulkCancels,
        final DirectoryCommands directory,
        final DefinitionPublisher definitions,
        final MarketPublisher events,
        final AccessPublisher responses,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.units = new AssetUnits(state);
        this.transitions = transitions;
        this.bulkCancels = bulkCancels;
        this.directory = directory;
        this.definitions = definitions;
        this.events = events;
        this.responses = responses;
    }

    /** {@return whether an asset is defined, or is named by a listed instrument} */
    public boolean isKnownAsset(final int id) {
        return units.isKnown(id);
    }

    /** Fixes the decimals of an asset (AST-1). */
    public Reason defineAsset(final IncomingCommand command) {
        asset.wrap(command.buffer(), command.bodyOffset(), DefineAssetDecoder.BLOCK_LENGTH, command.version());
        final Reason reason = units.define(asset.asset(), asset.decimals());
        if (reason == Reason.NONE) {
            responses.accepted(command);
        }
        return reason;
    }

    /** Changes the tick size, lot size and ranges, and cancels the orders that no longer fit. */
    public Reason changeFilters(final IncomingCommand command) {
        filters.wrap(command.buffer(), command.bodyOffset(), ChangeInstrumentDecoder.BLOCK_LENGTH, command.version());
        final Instrument.Filters changed = new Instrument.Filters(
            filters.tickSize(), filters.lotSize(),
            filters.minPrice(), filters.maxPrice(),
            filters.minQuantity(), filters.maxQuantity());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (!changed.isValid()) {
            return Reason.INVALID_FIELD;
        }
        final Instrument.Filters before = instrument.filters();
        if (!instrument.terms().fit(changed)
            || instrument.isCleared() && (changed.lotSize() != before.lotSize() || changed.minPrice() < 1)) {
            return Reason.INVALID_COMBINATION;
        }
        instrument.filters(changed);
        final Reason reason = extensions.checkInstrument(instrument);
        if (reason != Reason.NONE) {
            instrument.filters(before);
            return reason;
        }
        definitions.instrumentDefined(command, instrument);
        bulkCancels.sweep(instrument, EndReason.INSTRUMENT_CHANGED);
        bulkCancels.notifyOwners();
        return Reason.NONE;
    }

    /** Changes the bands, circuit breaker, auction timing and allocation, and clears the breaker's window. */
    public Reason changeRules(final IncomingCommand command) {
        final InstrumentRules changed = InstrumentRules.decode(command.buffer(),
            command.bodyOffset() + ChangeInstrumentRulesDecoder.staticPriceEncodingOffset());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (!changed.isValid()) {
            return Reason.INVALID_FIELD;
        }
        if (!instrument.rules().allow(changed) || instrument.isCleared() && changed.allocation() != Allocation.FIFO) {
            return Reason.INVALID_COMBINATION;
        }
        final Reason reason = units.fault(instrument, changed);
        if (reason == Reason.NONE) {
            govern(instrument, changed);
            events.rulesChanged(command, instrument);
        }
        return reason;
    }

    private void govern(final Instrument instrument, final InstrumentRules changed) {
        units.change(instrument, changed);
        if (instrument.ownership() != null) {
            state.extensions().ownerOf(instrument).noteAssets(instrument);
        }
        instrument.breaker().clear();
        transitions.planIndicative(instrument);
        if (changed.allocation() != Allocation.TOP_PRO_RATA) {
            instrument.book().side(Side.BUY.value()).top(0);
            instrument.book().side(Side.SELL.value()).top(0);
        }
    }

    /** Changes the scale, tick table and auction price options, and cancels the orders that are off the new ticks. */
    public Reason changeTerms(final IncomingCommand command) {
        terms.wrap(
            command.buffer(), command.bodyOffset(), ChangeInstrumentTermsDecoder.BLOCK_LENGTH, command.version());
        final InstrumentTerms changed = InstrumentTerms.decode(terms.terms());
        final Instrument instrument = state.instruments().find(command.instrument());
        final Reason reason = instrument == null ? Reason.UNKNOWN_INSTRUMENT : termsFault(instrument, changed);
        if (reason == Reason.NONE) {
            units.change(instrument, changed);
            events.termsChanged(command, instrument);
            bulkCancels.sweep(instrument, EndReason.INSTRUMENT_CHANGED);
            bulkCancels.notifyOwners();
        }
        return reason;
    }

    private Reason termsFault(final Instrument instrument, final InstrumentTerms changed) {
        if (!changed.isValid()) {
            return Reason.INVALID_FIELD;
        }
        if (instrument.isCleared() && !changed.hasScaleOf(instrument.terms())) {
            return Reason.SCALE_IN_USE;
        }
        return changed.fit(instrument.filters()) ? units.fault(instrument, changed) : Reason.INVALID_COMBINATION;
    }

    /** Closes an instrument permanently and withdraws all its orders. */
    public Reason remove(final IncomingCommand command) {
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (state.has(Feature.POSITIONS_KEEP_INSTRUMENTS)
            && state.ledger().allPositions().openIn(instrument.id()) > 0) {
            return Reason.OPEN_POSITIONS;
        }
        state.directory().calendars().unassign(instrument);
        transitions.enter(instrument, InstrumentState.CLOSED);
        bulkCancels.sweep(instrument, EndReason.INSTRUMENT_REMOVED);
        units.remove(instrument);
        events.removed(command, instrument, bulkCancels.unnotified());
        directory.freeName(command, NameKind.INSTRUMENT, instrument.id());
        bulkCancels.notifyOwners();
        return Reason.NONE;
    }
}
