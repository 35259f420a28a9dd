package io.everbook.engine.event;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.match.AuctionPrice;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.EventHeaderEncoder;
import io.everbook.protocol.IndicativePriceEncoder;
import io.everbook.protocol.InstrumentRemovedEncoder;
import io.everbook.protocol.InstrumentRulesChangedEncoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentStateChangedEncoder;
import io.everbook.protocol.InstrumentStateScheduledEncoder;
import io.everbook.protocol.InstrumentTermsChangedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.PolicyChangedEncoder;
import io.everbook.protocol.PolicyFailedEncoder;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.StateReason;
import io.everbook.protocol.UncrossedEncoder;

/** Encodes instrument events. Unsolicited events go to the operator's session. */
public final class MarketPublisher {
    private final EngineState state;
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final InstrumentStateChangedEncoder changed = new InstrumentStateChangedEncoder();
    private final InstrumentStateScheduledEncoder scheduled = new InstrumentStateScheduledEncoder();
    private final InstrumentRulesChangedEncoder rules = new InstrumentRulesChangedEncoder();
    private final InstrumentTermsChangedEncoder terms = new InstrumentTermsChangedEncoder();
    private final InstrumentRemovedEncoder removed = new InstrumentRemovedEncoder();
    private final UncrossedEncoder uncrossed = new UncrossedEncoder();
    private final IndicativePriceEncoder indicative = new IndicativePriceEncoder();
    private final PolicyFailedEncoder policyFailed = new PolicyFailedEncoder();
    private final PolicyChangedEncoder policyChanged = new PolicyChangedEncoder();

    /** Creates the publisher, which sends unsolicited events to the operator session. */
    public MarketPublisher(final EngineState state, final EventFrame frame) {
        this.state = state;
        this.frame = frame;
    }

    /** Publishes InstrumentStateChanged as the response to a command or, without one, to the operator session. */
    public void stateChanged(final Instrument instrument, final StateReason reason, final IncomingCommand command) {
        changed.wrapAndApplyHeader(frame.buffer(), frame.claim(InstrumentStateChangedEncoder.BLOCK_LENGTH),
                messageHeader)
            .commandNumber(command == null ? 0 : command.number())
            .instrument(instrument.id())
            .state(instrument.state())
            .reason(reason)
            .pad2(0);
        if (command == null) {
            publishToOperator(changed.header());
        } else {
            frame.response(changed.header(), command.session());
        }
    }

    /** Publishes InstrumentStateScheduled. A time of 0 means that the schedule was cleared. */
    public void scheduled(
        final IncomingCommand command, final Instrument instrument, final long atNs, final InstrumentState next) {
        scheduled.wrapAndApplyHeader(frame.buffer(), frame.claim(InstrumentStateScheduledEncoder.BLOCK_LENGTH),
                messageHeader)
            .commandNumber(command.number())
            .atNs(atNs)
            .instrument(instrument.id())
            .state(next)
            .pad1((short) 0)
            .pad2(0);
        frame.response(scheduled.header(), command.session());
    }

    /** InstrumentRulesChanged, with all rules in force. */
    public void rulesChanged(final IncomingCommand command, final Instrument instrument) {
        final int offset = frame.claimZeroed(InstrumentRulesChangedEncoder.BLOCK_LENGTH);
        rules.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number()).instrument(instrument.id());
        InstrumentRules.SETTINGS.encode(instrument.rules(), rules.buffer(),
            rules.offset() + InstrumentRulesChangedEncoder.staticPriceEncodingOffset());
        frame.response(rules.header(), command.session());
    }

    /** InstrumentTermsChanged, which ends the command. */
    public void termsChanged(final IncomingCommand command, final Instrument instrument) {
        final int offset = frame.claim(InstrumentTermsChangedEncoder.BLOCK_LENGTH);
        terms.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .instrument(instrument.id())
            .pad1(0);
        instrument.terms().encode(terms.terms());
        frame.response(terms.header(), command.session());
    }

    /** Publishes InstrumentRemoved, with the number of cancellations that are left for later records. */
    public void removed(final IncomingCommand command, final Instrument instrument, final int remaining) {
        removed.wrapAndApplyHeader(frame.buffer(), frame.claim(InstrumentRemovedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .instrument(instrument.id())
            .remaining(remaining);
        frame.response(removed.header(), command.session());
    }

    /** Uncrossed, to the operator: the price of an auction, before its trades. */
    public void uncrossed(final Instrument instrument, final AuctionPrice price) {
        uncrossed.wrapAndApplyHeader(frame.buffer(), frame.claim(UncrossedEncoder.BLOCK_LENGTH), messageHeader)
            .price(price.price())
            .quantity(price.quantity())
            .imbalance(price.imbalance())
            .instrument(instrument.id())
            .pad1(0);
        publishToOperator(uncrossed.header());
    }

    /** IndicativePrice, to the operator: what an auction would trade at now (AUC-3). */
    public void indicative(final Instrument instrument, final AuctionPrice price) {
        indicative.wrapAndApplyHeader(frame.buffer(), frame.claim(IndicativePriceEncoder.BLOCK_LENGTH), messageHeader)
            .price(price.price())
            .quantity(price.quantity())
            .imbalance(price.imbalance())
            .instrument(instrument.id())
            .pad1(0);
        publishToOperator(indicative.header());
    }

    /** PolicyFailed, to the operator; a long name is cut to what the schema has room for. */
    public void policyFailed(final int instrument, final PolicyKind policy, final String name) {
        policyFailed.wrapAndApplyHeader(frame.buffer(), frame.claim(PolicyFailedEncoder.BLOCK_LENGTH), messageHeader)
            .name(name.substring(0, Math.min(name.length(), PolicyFailedEncoder.nameLength())))
            .instrument(instrument)
            .policy(policy)
            .pad1((short) 0)
            .pad2(0);
        publishToOperator(policyFailed.header());
    }

    /** PolicyChanged: the named policy is in force. */
    public void policyChanged(final IncomingCommand command, final PolicyKind policy, final String name) {
        policyChanged.wrapAndApplyHeader(frame.buffer(), frame.claim(PolicyChangedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .name(name)
            .policy(policy)
            .pad1((short) 0)
            .pad2(0)
            .pad3(0);
        frame.response(policyChanged.header(), command.session());
    }

    private void publishToOperator(final EventHeaderEncoder header) {
        final Session operator = state.sessions().find(Operator.SESSION);
        frame.event(header, operator);
    }
}
