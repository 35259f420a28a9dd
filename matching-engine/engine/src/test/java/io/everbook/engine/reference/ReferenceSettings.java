package io.everbook.engine.reference;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Settings with a key (SET-1), the shares of an account (SHR-1, SHR-2), and closing-only (CLO-1). */
final class ReferenceSettings {
    static final int KEYS = 8;
    static final int PARKED = 3;

    private static final int OPTIONS = 1;
    private static final int PARTS = 2;
    private static final int PEGS = 4;
    private static final int LIVE = 5;
    private static final int ICEBERGS = 6;
    private static final int CLOSING = 7;
    private static final long[] HIGHEST =
        {0, 31, 1_000, Integer.MAX_VALUE, 1_000, Integer.MAX_VALUE, Integer.MAX_VALUE, 2};

    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceSettings(final ReferenceParts parts) {
        this.parts = parts;
        state = parts.state;
    }

    Outcome change(final CommandBytes c) {
        final ReferenceInstrument instrument = state.instruments.get(c.instrument());
        final ReferenceAccount account = state.accounts.get(c.i32(56));
        final int key = c.u8(60);
        final long value = c.i64(48);
        final boolean isForAll = key == LIVE || key == ICEBERGS;
        final Reason reason = first(
            () -> when(c.instrument() != 0 && instrument == null, Reason.UNKNOWN_INSTRUMENT),
            () -> when(c.i32(56) != 0 && account == null, Reason.UNKNOWN_ACCOUNT),
            () -> when(key < 1 || key >= KEYS || value < 0 || value > HIGHEST[key], Reason.INVALID_FIELD),
            () -> when(instrument != null ? account != null || isForAll || key == CLOSING && value == 2
                : account != null ? key <= PARTS : !isForAll, Reason.INVALID_COMBINATION));
        final Outcome outcome = state.carryOut(c, reason, () -> {
            if (instrument != null) {
                set(instrument, key, (int) value);
            } else {
                (account == null ? state.settings : account.settings)[key] = value;
            }
        });
        if (outcome.isAccepted() && key == CLOSING) {
            cancelOpening(instrument != null ? instrument.orders().stream() : state.sessions.values().stream()
                .flatMap(session -> session.orders.stream()).filter(order -> order.account == account.id));
        }
        return outcome;
    }

    private static void set(final ReferenceInstrument instrument, final int key, final int value) {
        switch (key) {
            case OPTIONS -> instrument.limitOptions = value;
            case PARTS -> instrument.mostParts = value == 0 ? 100 : value;
            case PARKED -> instrument.mostParked = value == 0 ? 200 : value;
            case PEGS -> instrument.mostPegs = value == 0 ? 20 : value;
            default -> instrument.isClosingOnly = value == 1;
        }
    }

    private void cancelOpening(final Stream<ReferenceOrder> orders) {
        parts.endings.cancelAll(orders
            .filter(order -> state.meets("CLO-1 cancels", !order.isParked() && opens(state, order, false))).toList(),
            EndReason.WRONG_STATE);
        parts.endings.tell();
    }

    /** The first value that is not 0: the account's, the exchange's, or the given one. */
    static long of(final ReferenceState state, final ReferenceOrder order, final int key, final long otherwise) {
        return LongStream.of(order.account == 0 ? 0 : state.accounts.get(order.account).settings[key],
            state.settings[key]).filter(value -> value != 0).findFirst().orElse(otherwise);
    }

    private static boolean opens(final ReferenceState state, final ReferenceOrder order, final boolean endsAtOnce) {
        return of(state, order, CLOSING, order.instrument.isClosingOnly ? 1 : 0) == 1 && (state.limits.positions()
            ? !order.has(ReferenceOrder.REDUCE_ONLY)
                && !(endsAtOnce && order.leaves() > 0 && order.leaves() <= ReferencePositions.closable(order))
            : order.isBuy());
    }

    static boolean refusesActivation(final ReferenceState state, final ReferenceOrder order) {
        return state.meets("CLO-1 at activation", opens(state, order, order.isMarket() && order.instrument.matches()));
    }

    static Reason closingReason(final ReferenceState state, final ReferenceOrder order) {
        return when(state.meets("CLO-1 at entry", opens(state, order, endsAtOnce(order))),
            of(state, order, CLOSING, 0) == 1 ? Reason.ACCOUNT_DISABLED : Reason.WRONG_STATE);
    }

    private static boolean endsAtOnce(final ReferenceOrder order) {
        return !order.pending && !Kinds.isParked(order.type) && !order.instrument.collects()
            && (order.type == OrderType.MARKET
            ? !order.has(ReferenceOrder.REST_AT_PROTECTION) : !Kinds.RESTING.contains(order.timeInForce));
    }

    /** The order has so many of its command before it, and some live orders make room for them. */
    static Reason shareReason(
        final ReferenceState state, final ReferenceOrder order, final int before,
        final Predicate<ReferenceOrder> isReplaced) {
        if (state.logicVersion < 9 || !state.hasHadAccounts || endsAtOnce(order)) {
            return Reason.NONE;
        }
        final List<ReferenceOrder> own = state.sessions.values().stream()
            .flatMap(session -> Stream.concat(session.orders.stream(), session.untold.stream()))
            .filter(other -> other.account == order.account).toList();
        final long added = 1 + before - own.stream().filter(other -> other.live && isReplaced.test(other)).count();
        final int size = state.inForce.of(ReferenceLimits.ORDERS);
        final boolean closes = order.has(ReferenceOrder.REDUCE_ONLY) && ReferencePositions.closable(order) > 0
            && own.stream().filter(other -> other.instrument == order.instrument)
            .filter(other -> other.has(ReferenceOrder.REDUCE_ONLY)).count() < 8;
        final boolean isSmall = order.account != 0 && own.size() + added <= 8;
        return first(
            () -> when(state.meets("SHR-1 pegs", exceeds(order, own, of(state, order, PEGS, order.instrument.mostPegs),
                any -> any.has(ReferenceOrder.FOLLOWS) && any.instrument == order.instrument)),
                Reason.TOO_MANY_OPEN_ORDERS),
            () -> when(state.meets("SHR-1 icebergs",
                exceeds(order, own, of(state, order, ICEBERGS, 2_500), any -> any.displayQuantity > 0)),
                Reason.TOO_MANY_OPEN_ORDERS),
            () -> when(state.meets("SHR-1 rows", added > 0 && order.account != 0 && !closes
                && own.size() + added > of(state, order, LIVE, Math.min(50_000, size - size / 2))),
                Reason.TOO_MANY_OPEN_ORDERS),
            () -> when(added > 0 && state.slots.free() - added < size / (closes || isSmall ? 1_024 : 32),
                Reason.TOO_MANY));
    }

    private static boolean exceeds(
        final ReferenceOrder order, final List<ReferenceOrder> own, final long most,
        final Predicate<ReferenceOrder> isOfKind) {
        final List<ReferenceOrder> ofKind = own.stream().filter(isOfKind).toList();
        return order.account != 0 && isOfKind.test(order) && !ofKind.contains(order.replaced) && ofKind.size() >= most;
    }
}
