package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.StateReason;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.Map;
import java.util.Set;

import static io.everbook.engine.reference.ReferenceInstrument.NEVER;
import static io.everbook.protocol.InstrumentState.CANCEL_ONLY;
import static io.everbook.protocol.InstrumentState.CLOSED;
import static io.everbook.protocol.InstrumentState.CLOSING_AUCTION;
import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.HALTED;
import static io.everbook.protocol.InstrumentState.LIMIT_ONLY;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static io.everbook.protocol.InstrumentState.POST_ONLY;
import static io.everbook.protocol.InstrumentState.PRE_OPEN;

/**
 * An instrument's way through its states (STA-1, STA-2): by an operator, by schedule, or because the engine opens a
 * call.
 */
final class ReferencePhases {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final Map<InstrumentState, Set<InstrumentState>> MOVES = Map.of(
        PRE_OPEN, Set.of(OPENING_AUCTION, CONTINUOUS, POST_ONLY, LIMIT_ONLY, HALTED, CLOSED),
        OPENING_AUCTION, Set.of(CONTINUOUS, POST_ONLY, LIMIT_ONLY, HALTED, CLOSED),
        CONTINUOUS, Set.of(POST_ONLY, LIMIT_ONLY, CANCEL_ONLY, HALTED, OPENING_AUCTION, CLOSING_AUCTION, CLOSED),
        POST_ONLY, Set.of(CONTINUOUS, LIMIT_ONLY, CANCEL_ONLY, HALTED, OPENING_AUCTION, CLOSING_AUCTION, CLOSED),
        LIMIT_ONLY, Set.of(CONTINUOUS, POST_ONLY, CANCEL_ONLY, HALTED, OPENING_AUCTION, CLOSING_AUCTION, CLOSED),
        CANCEL_ONLY, Set.of(CONTINUOUS, POST_ONLY, LIMIT_ONLY, HALTED, OPENING_AUCTION, CLOSING_AUCTION, CLOSED),
        HALTED, Set.of(OPENING_AUCTION, CLOSING_AUCTION),
        CLOSING_AUCTION, Set.of(CLOSED, HALTED),
        CLOSED, Set.of(PRE_OPEN, OPENING_AUCTION));
    private static final Set<InstrumentState> CALLS = Set.of(OPENING_AUCTION, CLOSING_AUCTION);

    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferencePhases(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    private static boolean uncrosses(final InstrumentState from, final InstrumentState to) {
        return Kinds.COLLECTING.contains(from) && Kinds.MATCHING.contains(to)
            || from == CLOSING_AUCTION && to == CLOSED;
    }

    /** An operator's ChangeInstrumentState. */
    Outcome change(final CommandBytes c) {
        final ReferenceInstrument instrument = state.instruments.get(c.instrument());
        if (instrument == null) {
            return Outcome.rejected(Reason.UNKNOWN_INSTRUMENT);
        }
        final InstrumentState target = InstrumentState.get((short) c.u8(48));
        if (!MOVES.get(instrument.state).contains(target)
            && !(instrument.state == CLOSED && target == HALTED && parts.directory.hasCalendar(instrument))) {
            return Outcome.rejected(Reason.ILLEGAL_TRANSITION);
        }
        final ReferenceUncross plan = planOf(instrument, target);
        if (isRefused(instrument, plan)) {
            parts.events.stateAnswered(instrument, StateReason.BAND);
            extend(instrument, target);
            return Outcome.accepted(0);
        }
        final boolean interrupts = instrument.state == CONTINUOUS && target == OPENING_AUCTION;
        enter(instrument, target);
        if (interrupts && state.logicVersion >= 8 && instrument.rules.callNs() > 0) {
            schedule(instrument, Sums.plus(state.timeNs, instrument.rules.callNs()), CONTINUOUS);
        }
        parts.events.stateAnswered(instrument, StateReason.OPERATOR);
        arrive(instrument, plan);
        return Outcome.accepted(0);
    }

    private void extend(final ReferenceInstrument instrument, final InstrumentState target) {
        ReferenceTies.wake(instrument);
        schedule(instrument, Sums.plus(state.timeNs, Math.max(instrument.rules.callNs(), SECOND_NS)), target);
        if (state.logicVersion >= 8 && instrument.extendedUntil == NEVER) {
            final long once = Math.max(length(instrument), SECOND_NS);
            instrument.extendedUntil = Sums.plus(Sums.plus(state.timeNs, once), Sums.plus(once, once));
        }
    }

    private static long length(final ReferenceInstrument instrument) {
        return instrument.rules.callNs() > 0 ? instrument.rules.callNs() : 30 * SECOND_NS;
    }

    private static boolean isRefused(final ReferenceInstrument instrument, final ReferenceUncross call) {
        return call != null && call.price() != CommandBytes.NULL
            && ReferenceBands.refuses(instrument, call.price());
    }

    private ReferenceUncross planOf(final ReferenceInstrument instrument, final InstrumentState target) {
        return uncrosses(instrument.state, target) ? parts.auction.prepare(instrument) : null;
    }

    void enter(final ReferenceInstrument instrument, final InstrumentState target) {
        instrument.state = target;
        instrument.extendedUntil = NEVER;
        if (instrument.isInOwnAuction) {
            instrument.isInOwnAuction = false;
            instrument.rowLastsUntil = Sums.plus(state.timeNs, Math.max(length(instrument), SECOND_NS));
        }
        parts.directory.entered(instrument);
        instrument.scheduledAt = NEVER;
        if (state.meets("AUC-6 keeps a schedule", instrument.afterAuction != null && target == CONTINUOUS)) {
            schedule(instrument, instrument.afterAuctionAt, instrument.afterAuction);
        }
        instrument.afterAuction = null;
        restartIndicative(instrument);
    }

    void restartIndicative(final ReferenceInstrument instrument) {
        final long interval = instrument.rules.indicativeIntervalNs();
        instrument.indicativeAt = interval > 0 && CALLS.contains(instrument.state)
            ? Sums.plus(state.timeNs, interval) : NEVER;
    }

    private void arrive(final ReferenceInstrument instrument, final ReferenceUncross plan) {
        final List<ReferenceTrade> trades = plan == null ? List.of() : parts.auction.uncross(instrument, plan);
        if (instrument.state == CLOSED) {
            parts.auction.expireRest(instrument, Kinds.OF_AUCTIONS);
            parts.endings.expireAll(instrument.orders().stream()
                .filter(order -> order.timeInForce == TimeInForce.DAY).toList(), EndReason.DAY_END);
            parts.endings.tell();
        } else if (plan != null) {
            parts.auction.expireRest(instrument, Kinds.OF_AUCTIONS);
        }
        if (plan != null) {
            parts.stops.afterUncross(instrument, trades);
        }
        ReferenceTies.wake(instrument);
    }

    /** ScheduleInstrumentState. */
    Outcome schedule(final CommandBytes c) {
        final ReferenceInstrument instrument = state.instruments.get(c.instrument());
        final long atNs = c.i64(48);
        if (instrument == null) {
            return Outcome.rejected(Reason.UNKNOWN_INSTRUMENT);
        }
        if (atNs != 0 && atNs <= state.timeNs) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        final InstrumentState target = InstrumentState.get((short) c.u8(56));
        if (atNs != 0 && (target == CLOSED || target == CLOSING_AUCTION) && instrument.isInOwnAuction
            && instrument.scheduledState == CONTINUOUS) {
            followAuction(instrument, atNs, target);
        } else {
            instrument.afterAuction = atNs != 0 && target == CONTINUOUS ? instrument.afterAuction : null;
            schedule(instrument, atNs == 0 ? NEVER : atNs, atNs == 0 ? null : target);
        }
        instrument.extendedUntil = NEVER;
        state.answer("InstrumentStateScheduled").with("atNs", atNs).with("instrument", instrument.id)
            .with("state", target);
        return Outcome.accepted(0);
    }

    private static void followAuction(final ReferenceInstrument i, final long atNs, final InstrumentState target) {
        i.afterAuction = target;
        i.afterAuctionAt = atNs;
        i.scheduledAt = Math.min(i.scheduledAt, atNs);
    }

    private static void schedule(
        final ReferenceInstrument instrument, final long atNs, final InstrumentState target) {
        instrument.scheduledAt = atNs;
        instrument.scheduledState = target;
    }

    /** What was scheduled is due: done if it is legal now, dropped if not, put off if its price is outside the band. */
    void arriveAsScheduled(final ReferenceInstrument instrument) {
        final InstrumentState target = instrument.scheduledState;
        instrument.scheduledAt = NEVER;
        if (MOVES.get(instrument.state).contains(target)) {
            moveByTimer(instrument, target);
        }
    }

    void moveByTimer(final ReferenceInstrument instrument, final InstrumentState target) {
        final ReferenceUncross plan = planOf(instrument, target);
        if (isRefused(instrument, plan)) {
            parts.events.stateChanged(instrument, StateReason.BAND);
            extend(instrument, target);
            return;
        }
        enter(instrument, target);
        parts.events.stateChanged(instrument, StateReason.SCHEDULED);
        arrive(instrument, plan);
    }

    /** The engine itself stops matching and opens a call. */
    void openCall(final ReferenceInstrument instrument, final StateReason reason) {
        final long plannedAt = instrument.scheduledAt;
        final InstrumentState planned = instrument.scheduledState;
        enter(instrument, OPENING_AUCTION);
        parts.events.stateChanged(instrument, reason);
        if (state.logicVersion >= 8) {
            instrument.auctionsInARow = state.timeNs < instrument.rowLastsUntil ? instrument.auctionsInARow + 1 : 1;
            instrument.isInOwnAuction = true;
            state.meets("AUC-6", instrument.auctionsInARow == 3);
        }
        if (state.logicVersion >= 8 || instrument.rules.callNs() > 0) {
            schedule(instrument, Sums.plus(state.timeNs, length(instrument)), CONTINUOUS);
        }
        if (state.logicVersion >= 8 && plannedAt != NEVER) {
            followAuction(instrument, plannedAt, planned);
        }
    }

    /** Logic version 8 begins. */
    void endOldCalls() {
        for (final ReferenceInstrument i : state.instruments.values()) {
            final boolean hasStopLeft = i.lastPrice != CommandBytes.NULL && i.parked.stream().anyMatch(order ->
                !order.pending && !Kinds.TRAILING.contains(order.type) && Trigger.fires(order, i.lastPrice));
            if (i.state == OPENING_AUCTION && i.rules.callNs() == 0 && i.scheduledAt == NEVER
                && !parts.directory.hasSetState(i) && (hasStopLeft || !i.window.isEmpty())) {
                schedule(i, Sums.plus(state.timeNs, length(i)), CONTINUOUS);
            }
        }
    }

    /** A trade of this record could not be settled (AST-3). */
    void halt(final ReferenceInstrument instrument) {
        if (state.instruments.containsKey(instrument.id) && MOVES.get(instrument.state).contains(HALTED)) {
            enter(instrument, HALTED);
            parts.events.stateChanged(instrument, StateReason.POLICY);
        }
    }

    void tellIndicativePrice(final ReferenceInstrument instrument) {
        parts.events.call(
            "IndicativePrice", instrument,
            ReferenceUncross.of(instrument, ReferenceAuction.ordersOf(instrument), state.logicVersion));
        restartIndicative(instrument);
    }
}
