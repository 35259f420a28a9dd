package io.everbook.engine.reference;

import io.everbook.protocol.Contingency;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;

import java.util.List;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * Orders that are aimed at the take-profits and stop-losses of positions, whose rules need several steps in a row.
 */
final class TieGenerator {
    private final Chance chance;
    private final ReferenceState state;
    private final OrderGenerator orders;

    TieGenerator(final Chance chance, final ReferenceState state, final OrderGenerator orders) {
        this.chance = chance;
        this.state = state;
        this.orders = orders;
    }

    /** Returns such an order, or mostly null. */
    CommandBytes order(final ReferenceSession session, final int instrument, final long until) {
        final ReferenceInstrument i = state.instruments.get(instrument);
        if (state.logicVersion < 8 || !state.limits.positions() || i == null
            || !chance.percent(i.collects() ? 70 : 30)) {
            return null;
        }
        final CommandBytes c = CommandBytes.of(CommandBytes.NEW_SPECIAL_ORDER, session.id, i.id, until)
            .put(48, orders.clientId(session)).putI64(64, NULL).putI64(72, NULL).putI64(80, NULL).putI64(88, NULL)
            .putI64(96, NULL).putI64(120, NULL).putU8(146, TimeInForce.GTC.value()).putU16(148, 0xFFFF);
        final List<ReferenceOrder> entries = i.orders().stream().filter(order -> order.list != null
            && order.list.contingency() == Contingency.BRACKET && order.tie == 0 && !order.isMarket()).toList();
        if (i.matches() && !entries.isEmpty() && chance.percent(60)) {
            final ReferenceOrder entry = chance.oneOf(entries);
            return reach(c, i, !entry.isBuy(), entry.price).putU8(146, TimeInForce.IOC.value());
        }
        final List<ReferenceOrder> stops = i.parked.stream().filter(order -> order.tie != 0 && !order.pending
            && Kinds.STOPS.contains(order.type) && (i.matches() || order.tie == ReferenceOrder.WHOLE)).toList();
        if (!stops.isEmpty() && chance.percent(75)) {
            final long price = stops.stream().filter(order -> order.exit).findFirst()
                .orElse(chance.oneOf(stops)).stopPrice;
            return reach(c, i, i.bids.isEmpty() || i.bids.get(0).price < price, price);
        }
        final long position = i.positions.getOrDefault(session.account, 0L);
        if (i.matches() && entries.isEmpty() && chance.percent(50)) {
            return bracket(session, i, position >= 0, until);
        }
        return position == 0 || !chance.percent(i.collects() ? 80 : 25) ? null
            : c.putI64(88, orders.middle(i.id) - Long.signum(position) * orders.tick(i.id))
                .putU8(144, position < 0 ? 1 : 2).putU8(145, OrderType.STOP.value()).putU8(150, ReferenceOrder.WHOLE);
    }

    /** Its working order adds to the position, and is large enough to fill in parts. */
    private CommandBytes bracket(
        final ReferenceSession session, final ReferenceInstrument i, final boolean buys, final long until) {
        final long middle = orders.middle(i.id);
        final long distance = (buys ? 2 : -2) * orders.tick(i.id);
        final CommandBytes c = CommandBytes.of(CommandBytes.NEW_ORDER_LIST, session.id, i.id, until)
            .putU8(48, Contingency.BRACKET.value());
        leg(c, 56, session, OrderType.LIMIT, buys).putI64(72, middle).putI64(88, 12 * i.lotSize);
        leg(c, 104, session, OrderType.MARKET_IF_TOUCHED, !buys).putI64(128, middle + distance);
        return leg(c, 152, session, OrderType.STOP, !buys).putI64(176, middle - distance);
    }

    private CommandBytes leg(
        final CommandBytes c, final int at, final ReferenceSession session, final OrderType type, final boolean buys) {
        return c.put(at, orders.clientId(session)).putI64(at + 16, NULL).putI64(at + 24, NULL)
            .putU8(at + 40, buys ? 1 : 2).putU8(at + 41, type.value()).putU8(at + 42, TimeInForce.GTC.value());
    }

    /** A limit order that takes all better prices, and as little as possible at its own. */
    private static CommandBytes reach(
        final CommandBytes c, final ReferenceInstrument i, final boolean buys, final long price) {
        final long ahead = Sums.of(buys ? i.asks : i.bids,
            maker -> (buys ? maker.price < price : maker.price > price) ? maker.leaves() : 0);
        return c.putI64(64, price).putI64(72, Math.max(i.minQuantity, Sums.plus(ahead, i.lotSize)))
            .putU8(144, buys ? 1 : 2).putU8(145, OrderType.LIMIT.value());
    }
}
