package io.everbook.engine.reference;

import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import static io.everbook.engine.reference.ReferenceChecks.when;
import static io.everbook.engine.reference.ReferenceOrder.WHOLE;

/**
 * Take-profit and stop-loss orders of a position (TPS-1 to TPS-6). An account's successive positions are numbered, and
 * a tied order remembers the number of its own.
 */
final class ReferenceTies {
    /** What a long random run must reach. */
    static final List<String> CASES = List.of("end POSITION_CLOSED", "list BRACKET", "rule TPS-2 replaced",
        "rule TPS-2 resized", "rule TPS-5 grown", "rule TPS-5 other exit", "rule TPS-6 after a run",
        "rule TPS-6 after an auction", "rule TPS-7");

    private final ReferenceParts parts;

    ReferenceTies(final ReferenceParts parts) {
        this.parts = parts;
    }

    static int tieOf(final ReferenceState state, final CommandBytes order) {
        return state.logicVersion >= 8 ? order.u8(150) + 256 * order.u8(151) : 0;
    }

    static boolean isBracket(final List<ReferenceOrder> legs) {
        final ReferenceOrder working = legs.get(0);
        return legs.stream().skip(1).allMatch(leg -> Kinds.STOPS.contains(leg.type) && leg.side != working.side
            && (leg.quantity == 0 || leg.quantity == working.quantity))
            && (legs.size() == 2 || takesProfit(legs.get(1)) && !takesProfit(legs.get(2)));
    }

    static void makeExits(final List<ReferenceOrder> legs) {
        for (final ReferenceOrder leg : legs.subList(1, legs.size())) {
            leg.exit = true;
            leg.tie = 1;
            leg.execInst |= ReferenceOrder.REDUCE_ONLY;
            leg.quantity = legs.get(0).quantity;
        }
    }

    static boolean isSizedByEngine(final ReferenceOrder order) {
        return order.exit || order.tie == WHOLE;
    }

    private static boolean takesProfit(final ReferenceOrder order) {
        return order.type == OrderType.MARKET_IF_TOUCHED || order.type == OrderType.LIMIT_IF_TOUCHED;
    }

    private static Stream<ReferenceOrder> tiedOrders(final ReferenceInstrument instrument, final int account) {
        return instrument.orders().stream().filter(order -> order.account == account && order.tie != 0);
    }

    private static ReferenceOrder predecessor(final ReferenceOrder order) {
        return tiedOrders(order.instrument, order.account)
            .filter(other -> other.tie == WHOLE && takesProfit(other) == takesProfit(order)).findAny().orElse(null);
    }

    private static int positionNumber(final ReferenceOrder order) {
        return order.instrument.endedPositions.getOrDefault(order.account, 0);
    }

    /** Checks a new tied order, which has so many orders of its command before it. */
    static Reason reason(final ReferenceOrder order, final int before) {
        if (!order.pending && ReferencePositions.closable(order) == 0) {
            return Reason.WOULD_NOT_REDUCE;
        }
        if (order.tie == WHOLE) {
            order.quantity = ReferencePositions.closable(order);
            order.replaced = order.replaced == null ? predecessor(order) : order.replaced;
            return Reason.NONE;
        }
        return when((before == 2 ? 1 : 0) + tiedOrders(order.instrument, order.account)
            .filter(other -> other.tie != WHOLE && other != order.replaced).count() >= 20, Reason.TOO_MANY_OPEN_ORDERS);
    }

    void accept(final ReferenceOrder order) {
        order.replaced = null;
        order.tiedTo = order.tie == 0 || order.exit ? null : (Integer) positionNumber(order);
        if (parts.state.meets("TPS-2 replaced", order.tie == WHOLE && predecessor(order) != null)) {
            parts.endings.cancel(predecessor(order), EndReason.REPLACED);
        }
    }

    void endWithPosition(final ReferenceInstrument instrument, final int account) {
        tiedOrders(instrument, account).filter(order -> order.tiedTo != null && order.tiedTo != positionNumber(order))
            .sorted(Comparator.comparingLong(order -> order.entryNumber))
            .forEach(order -> parts.endings.cancel(order, EndReason.POSITION_CLOSED));
    }

    /** Returns the legs that a trade of two orders releases, and ties those that are exits. */
    List<ReferenceOrder> released(final List<ReferenceOrder> traded) {
        final List<ReferenceOrder> released = new ArrayList<>();
        for (final ReferenceOrder order : traded) {
            if (order.list != null && order.list.contingency() == Contingency.BRACKET && order.tie == 0) {
                order.list.exits().stream().filter(exit -> tie(exit, order.executed)).forEach(released::add);
            } else if (order.list != null && order.leaves() == 0) {
                released.addAll(order.list.waitingFor(order));
            }
        }
        return released;
    }

    private static boolean tie(final ReferenceOrder exit, final long filled) {
        if (exit.tiedTo == null && ReferencePositions.reducible(exit) > 0) {
            exit.tiedTo = positionNumber(exit);
        }
        exit.toProtect = filled;
        return exit.tiedTo != null;
    }

    void resize(final ReferenceOrder order) {
        final long lot = order.instrument.lotSize;
        final long open = order.exit ? order.toProtect : order.tie != WHOLE ? 0
            : Math.min(ReferencePositions.closable(order), (Long.MAX_VALUE - order.executed) / lot * lot);
        if (open > 0 && open != order.leaves()) {
            parts.state.meets("TPS-2 resized", !order.exit);
            parts.state.meets("TPS-5 grown", order.exit && !order.pending);
            order.quantity = order.executed + open;
            parts.events.restated(order, true);
        }
    }

    void triggered(final ReferenceOrder order) {
        order.protects = parts.state.logicVersion >= 9 && order.has(ReferenceOrder.REDUCE_ONLY);
        if (order.exit) {
            order.exit = false;
            parts.state.meets("TPS-5 other exit", !order.list.exits().isEmpty());
            order.list.exits().forEach(other -> parts.endings.cancel(other, EndReason.CONTINGENCY));
        }
    }

    static void wake(final ReferenceInstrument instrument) {
        instrument.parked.forEach(order -> order.sleeps = false);
    }

    void refuse(final ReferenceOrder order, final EndReason reason) {
        if (!parkAgain(order, reason)) {
            parts.endings.cancel(order, reason);
        }
    }

    void expire(final ReferenceOrder order, final EndReason reason) {
        if (!parts.state.meets("TPS-6 after a run", parkAgain(order, reason))) {
            parts.endings.expire(order, reason);
        }
    }

    boolean parkAgain(final ReferenceOrder order, final EndReason reason) {
        if (order.isMarket() ? order.tie != WHOLE && !order.protects
            : !parts.state.meets("TPS-6 with a limit", order.protects && reason == EndReason.WRONG_STATE)) {
            return false;
        }
        if (!order.isMarket() && !Kinds.WITH_LIMIT.contains(order.type)) {
            order.type = Kinds.TRAILING.contains(order.type) ? OrderType.TRAILING_STOP_LIMIT
                : takesProfit(order) ? OrderType.LIMIT_IF_TOUCHED : OrderType.STOP_LIMIT;
        }
        order.protects = false;
        order.waits = parts.state.logicVersion >= 9;
        parts.state.meets("TPS-6 after an auction", order.instrument.marketSide(order.side).contains(order));
        parts.books.remove(order);
        order.instrument.parked.add(order);
        order.entryNumber = ++parts.state.entries;
        order.sleeps = true;
        parts.events.restated(order, false);
        return true;
    }
}
