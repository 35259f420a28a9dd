package io.everbook.engine.reference;

import io.everbook.api.Xxh64;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.stream.Stream;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Instruments defined, changed and removed (INS-1), with what that does to their orders.
 */
final class ReferenceInstruments {
    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceInstruments(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    Outcome define(final CommandBytes c) {
        final ReferenceInstrument instrument = new ReferenceInstrument(c.instrument());
        filter(instrument, c);
        instrument.state = InstrumentState.get((short) c.u8(96));
        if (instrument.id <= 0 || !isValid(instrument)) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        if (state.instruments.containsKey(instrument.id) || state.removedInstruments.contains(instrument.id)) {
            return Outcome.rejected(Reason.ALREADY_DEFINED);
        }
        if (state.instruments.size() + state.removedInstruments.size()
            == state.inForce.of(ReferenceLimits.INSTRUMENTS)) {
            return Outcome.rejected(Reason.TOO_MANY);
        }
        state.instruments.put(instrument.id, instrument);
        ReferenceCounts.begin(state, instrument);
        parts.assets.everListed.add(instrument);
        tell(instrument);
        return Outcome.accepted(0);
    }

    private static void filter(final ReferenceInstrument instrument, final CommandBytes c) {
        instrument.tickSize = c.i64(48);
        instrument.lotSize = c.i64(56);
        instrument.minPrice = c.i64(64);
        instrument.maxPrice = c.i64(72);
        instrument.minQuantity = c.i64(80);
        instrument.maxQuantity = c.i64(88);
    }

    private static boolean isValid(final ReferenceInstrument i) {
        return i.tickSize >= 1 && i.lotSize >= 1 && i.minQuantity >= 1
            && i.minPrice <= i.maxPrice && i.minQuantity <= i.maxQuantity;
    }

    private void tell(final ReferenceInstrument i) {
        state.answer("InstrumentDefined")
            .with("tickSize", i.tickSize).with("lotSize", i.lotSize)
            .with("minPrice", i.minPrice).with("maxPrice", i.maxPrice)
            .with("minQuantity", i.minQuantity).with("maxQuantity", i.maxQuantity)
            .with("instrument", i.id).with("state", i.state);
    }

    Outcome change(final CommandBytes c) {
        final ReferenceInstrument changed = new ReferenceInstrument(c.instrument());
        filter(changed, c);
        final ReferenceInstrument instrument = state.instruments.get(c.instrument());
        if (instrument == null || !isValid(changed)) {
            return Outcome.rejected(instrument == null ? Reason.UNKNOWN_INSTRUMENT : Reason.INVALID_FIELD);
        }
        if (!instrument.terms.fit(changed)) {
            return Outcome.rejected(Reason.INVALID_COMBINATION);
        }
        filter(instrument, c);
        tell(instrument);
        return endMisfits(instrument);
    }

    Outcome changeTerms(final CommandBytes c) {
        final ReferenceInstrument i = state.instruments.get(c.instrument());
        final ReferenceTerms terms = new ReferenceTerms(c);
        final Reason reason = first(
            () -> state.instrumentReason(c),
            () -> when(!terms.areValid(), Reason.INVALID_FIELD),
            () -> when(!terms.fit(i), Reason.INVALID_COMBINATION),
            () -> terms.scale().equals(i.terms.scale()) ? Reason.NONE : scaleReason(i, terms));
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        i.terms = terms;
        state.answer("InstrumentTermsChanged").with("instrument", i.id)
            .with("terms", Xxh64.hash(new UnsafeBuffer(c.array()), 48, 356, 0));
        return endMisfits(i);
    }

    private Reason scaleReason(final ReferenceInstrument i, final ReferenceTerms terms) {
        final boolean matters = i.terms.hasScale() || terms.scalesAmounts() || terms.scalesQuantities();
        return first(
            () -> when(matters && (i.lastTradeId > 0 || !i.orders().isEmpty()), Reason.SCALE_IN_USE),
            () -> when(hasTwoMeanings(i, i.rules, terms), Reason.ASSET_UNITS_DIFFER));
    }

    private boolean hasTwoMeanings(
        final ReferenceInstrument i, final ReferenceRules rules, final ReferenceTerms terms) {
        if (state.isBounded() && parts.assets.areContradicted(rules, terms)) {
            return true;
        }
        return state.instruments.values().stream().filter(other -> other != i).anyMatch(other ->
            Stream.of(true, false).anyMatch(here -> Stream.of(true, false)
                .filter(there -> rules.asset(here) != 0 && rules.asset(here) == other.rules.asset(there))
                .anyMatch(there -> other.terms.hasScale()
                    ? !terms.hasScale() || terms.decimals(here) != other.terms.decimals(there)
                    : !terms.hasScale() && state.limits.spot() && !here.equals(there))));
    }

    private Outcome endMisfits(final ReferenceInstrument instrument) {
        parts.endings.cancelAll(instrument.orders().stream().filter(order -> !keepsTo(instrument, order)).toList(),
            EndReason.INSTRUMENT_CHANGED);
        parts.endings.tell();
        return Outcome.accepted(0);
    }

    private static boolean keepsTo(final ReferenceInstrument i, final ReferenceOrder order) {
        return List.of(order.price, order.stopPrice).stream().allMatch(price -> price == NULL
                || i.takes(price))
            && order.leaves() % i.lotSize == 0
            && (order.displayQuantity == NULL || order.displayQuantity % i.lotSize == 0);
    }

    Outcome changeRules(final CommandBytes c) {
        final ReferenceInstrument instrument = state.instruments.get(c.instrument());
        final ReferenceRules rules = new ReferenceRules(c);
        if (instrument == null || !rules.areValid()) {
            return Outcome.rejected(instrument == null ? Reason.UNKNOWN_INSTRUMENT : Reason.INVALID_FIELD);
        }
        if (!isSameOrNone(instrument.rules.baseAsset(), rules.baseAsset())
            || !isSameOrNone(instrument.rules.quoteAsset(), rules.quoteAsset())) {
            return Outcome.rejected(Reason.INVALID_COMBINATION);
        }
        if (state.hasVenueRules() && hasTwoMeanings(instrument, rules, instrument.terms)
            && Stream.of(true, false).anyMatch(base -> rules.asset(base) != instrument.rules.asset(base))) {
            return Outcome.rejected(Reason.ASSET_UNITS_DIFFER);
        }
        instrument.rules = rules;
        instrument.orders().forEach(order -> order.top &= rules.allocation() == Allocation.TOP_PRO_RATA);
        instrument.window.clear();
        parts.phases.restartIndicative(instrument);
        state.answer("InstrumentRulesChanged").with("staticPrice", rules.staticPrice())
            .with("minNotional", rules.minNotional()).with("breakerBucketNs", rules.breakerBucketNs())
            .with("callNs", rules.callNs()).with("indicativeIntervalNs", rules.indicativeIntervalNs())
            .with("minAllocation", rules.minAllocation()).with("entryBand", rules.entryBand())
            .with("executionBand", rules.executionBand()).with("breakerBand", rules.breakerBand())
            .with("breakerBuckets", rules.breakerBuckets()).with("maxOpenOrders", rules.maxOpenOrders())
            .with("maxElections", rules.maxElections()).with("baseAsset", rules.baseAsset())
            .with("quoteAsset", rules.quoteAsset()).with("allocation", rules.allocation())
            .with("instrument", instrument.id);
        return Outcome.accepted(0);
    }

    private static boolean isSameOrNone(final int before, final int after) {
        return before == 0 || before == after;
    }

    Outcome remove(final CommandBytes c) {
        final ReferenceInstrument instrument = state.instruments.get(c.instrument());
        if (instrument == null) {
            return Outcome.rejected(Reason.UNKNOWN_INSTRUMENT);
        }
        if (state.isBounded()) {
            if (ReferencePositions.areOpen(state, instrument)) {
                return Outcome.rejected(Reason.OPEN_POSITIONS);
            }
            parts.assets.beforeRemoval(instrument);
        }
        state.instruments.remove(instrument.id);
        state.removedInstruments.add(instrument.id);
        final ReferenceOrderCloser.Bulk ended =
            parts.endings.cancelAll(instrument.orders(), EndReason.INSTRUMENT_REMOVED);
        state.answer("InstrumentRemoved").with("instrument", instrument.id)
            .with("remaining", parts.endings.remainingOf(ended));
        parts.directory.freeName(NameKind.INSTRUMENT, instrument.id);
        parts.endings.tell();
        return Outcome.accepted(0);
    }
}
