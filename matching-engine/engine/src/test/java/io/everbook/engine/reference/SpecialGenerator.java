package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;

import java.util.List;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.CommandBytes.NULL_ENUM;

/**
 * Random special orders, lists of orders and their amends: mostly such as the instrument takes now, with stops near the
 * last trade and reserves that show a little at a time, and some with a field that can't be.
 */
final class SpecialGenerator {
    private static final int[] FIELDS = {64, 72, 80, 88, 96, 104, 112, 120, 128};

    private final Chance chance;
    private final ReferenceState state;
    private final OrderGenerator orders;

    SpecialGenerator(final Chance chance, final ReferenceState state, final OrderGenerator orders) {
        this.chance = chance;
        this.state = state;
        this.orders = orders;
    }

    private Terms terms(final int instrument) {
        final ReferenceInstrument known = state.instruments.get(instrument);
        final List<Terms> legal = Terms.legalIn(known == null ? InstrumentState.CONTINUOUS : known.state);
        if (legal.isEmpty() || chance.percent(3)) {
            return chance.oneOf(Terms.legalIn(InstrumentState.CONTINUOUS));
        }
        final Terms limit = new Terms(OrderType.LIMIT, chance.oneOf(List.of(TimeInForce.GTC, TimeInForce.GTD)));
        return legal.contains(limit) && chance.percent(35) ? limit : chance.oneOf(legal);
    }

    CommandBytes enter(final ReferenceSession session, final int instrument, final long until) {
        final Terms terms = terms(instrument);
        final OrderType type = terms.type();
        final boolean buy = chance.percent(50);
        final boolean timed = terms.timeInForce() == TimeInForce.GTD;
        final boolean stops = Kinds.STOPS.contains(type) || Kinds.TRAILING.contains(type) && chance.percent(30);
        final CommandBytes c = CommandBytes.of(CommandBytes.NEW_SPECIAL_ORDER, session.id, instrument, until)
            .put(48, orders.clientId(session))
            .putI64(64, Kinds.WITH_LIMIT.contains(type) ? orders.price(instrument) : NULL)
            .putI64(72, orders.quantity(instrument)).putI64(80, NULL)
            .putI64(88, stops ? stopPrice(instrument, type, buy) : NULL).putI64(96, NULL)
            .putI64(112, timed ? state.timeNs + chance.between(-20, 30_000) : 0).putI64(120, NULL)
            .putI32(136, Kinds.TRAILING.contains(type) ? chance.oneOf(1, 50, 100, 300, 1_000) : 0)
            .putI32(140, orders.account(session))
            .putU8(144, buy ? 1 : 2).putU8(145, type.value()).putU8(146, terms.timeInForce().value())
            .putU8(148, chance.oneOf(0, 1, 2, 3, 4, NULL_ENUM)).putU8(149, NULL_ENUM);
        if (type == OrderType.PEGGED) {
            c.putU8(149, chance.oneOf(4, 5)).putI64(128, chance.between(-2, 2) * orders.tick(instrument));
        }
        extras(c, terms, instrument);
        return spoilt(c);
    }

    /** What else such an order may carry. */
    private void extras(final CommandBytes c, final Terms terms, final int instrument) {
        final long lot = orders.lot(instrument);
        final boolean resting = Kinds.RESTING.contains(terms.timeInForce());
        final boolean limited = Kinds.WITH_LIMIT.contains(terms.type()) || terms.type() == OrderType.PEGGED;
        if (limited && resting && chance.percent(50)) {
            c.putI64(96, chance.below(4) * lot);
        }
        if (isCollecting(instrument)) {
            return;
        }
        if ((terms.type() == OrderType.LIMIT || terms.type() == OrderType.PEGGED) && resting && chance.percent(20)) {
            c.putU8(147, chance.oneOf(ReferenceOrder.POST_ONLY, ReferenceOrder.POST_ONLY | ReferenceOrder.SLIDE));
        } else if (!Kinds.isParked(terms.type()) && terms.timeInForce() != TimeInForce.FOK && chance.percent(15)) {
            c.putI64(104, chance.between(1, 8) * lot);
        } else if (Kinds.PROTECTABLE.contains(terms.type()) && chance.percent(40)) {
            c.putI64(120, chance.below(4) * orders.tick(instrument))
                .putU8(147, terms.type() == OrderType.MARKET && resting ? chance.oneOf(0, 4) : 0);
        } else if (terms.type() == OrderType.MARKET && terms.timeInForce() != TimeInForce.FOK && chance.percent(50)) {
            c.putI64(72, NULL).putI64(80, chance.percent(95) ? chance.between(1, 5_000) * lot : chance.extreme());
        }
    }

    private boolean isCollecting(final int instrument) {
        final ReferenceInstrument known = state.instruments.get(instrument);
        return known != null && known.collects();
    }

    private CommandBytes spoilt(final CommandBytes c) {
        if (chance.percent(4)) {
            final int at = FIELDS[chance.below(FIELDS.length)];
            c.putI64(at, chance.percent(50) ? chance.extreme() : c.i64(at) + chance.oneOf(-1, 1));
        }
        if (chance.percent(2)) {
            c.putU8(chance.between(144, 149), chance.oneOf(0, 1, 2, 3, 4, 5, 6, 7, 8, 12, 14, NULL_ENUM));
        }
        return chance.percent(1) ? c.putI32(136, chance.oneOf(-1, 0, 1, 9_999, 10_000)) : c;
    }

    /** Mostly where the last trade hasn't been. */
    private long stopPrice(final int instrument, final OrderType type, final boolean buy) {
        final boolean above = buy == (type == OrderType.STOP || type == OrderType.STOP_LIMIT);
        final long distance = chance.between(chance.percent(10) ? -2 : 1, 4) * orders.tick(instrument);
        return chance.percent(2) ? orders.price(instrument)
            : orders.middle(instrument) + (above ? distance : -distance);
    }

    CommandBytes list(final ReferenceSession session, final int instrument, final long until) {
        if (state.limits.positions() && chance.percent(state.logicVersion >= 8 ? 50 : 2)) {
            return bracket(session, instrument, until);
        }
        final int contingency = chance.between(1, 3);
        final CommandBytes c = CommandBytes.of(CommandBytes.NEW_ORDER_LIST, session.id, instrument, until)
            .putU8(48, contingency).putI32(52, orders.account(session));
        final int side = chance.between(1, 2);
        final long quantity = orders.quantity(instrument);
        if (contingency == 1) {
            leg(c, 56, session, OrderType.LIMIT, side, quantity);
            leg(c, 104, session, stop(), side, quantity);
        } else {
            leg(c, 56, session, chance.percent(80) ? OrderType.LIMIT : OrderType.MARKET, side,
                orders.quantity(instrument));
            leg(c, 104, session, contingency == 3 ? OrderType.LIMIT : chance.oneOf(
                List.of(OrderType.LIMIT, OrderType.MARKET, stop())), 3 - side, quantity);
        }
        if (contingency == 3) {
            leg(c, 152, session, stop(), 3 - side, quantity);
        }
        return chance.percent(4) ? c.putU8(chance.between(48, 199), chance.below(256)) : c;
    }

    private CommandBytes bracket(final ReferenceSession session, final int instrument, final long until) {
        final CommandBytes c = CommandBytes.of(CommandBytes.NEW_ORDER_LIST, session.id, instrument, until)
            .putU8(48, 4).putI32(52, orders.account(session));
        final int side = chance.between(1, 2);
        final long quantity = orders.quantity(instrument);
        leg(c, 56, session, chance.percent(80) ? OrderType.LIMIT : OrderType.MARKET, side, quantity);
        if (chance.percent(30)) {
            leg(c, 104, session, stop(), 3 - side, chance.percent(50) ? 0 : quantity);
        } else {
            leg(c, 104, session, chance.oneOf(List.of(OrderType.MARKET_IF_TOUCHED, OrderType.LIMIT_IF_TOUCHED)),
                3 - side, 0);
            leg(c, 152, session, chance.oneOf(List.of(OrderType.STOP, OrderType.STOP_LIMIT)), 3 - side, 0);
        }
        return chance.percent(6) ? c.putU8(chance.between(48, 199), chance.oneOf(0, 1, 2, 3, 4, 11)) : c;
    }

    private OrderType stop() {
        return chance.oneOf(List.of(
            OrderType.STOP, OrderType.STOP_LIMIT, OrderType.MARKET_IF_TOUCHED, OrderType.LIMIT_IF_TOUCHED));
    }

    private void leg(
        final CommandBytes c, final int at, final ReferenceSession session, final OrderType type, final int side,
        final long quantity) {
        final int instrument = c.instrument();
        c.put(at, orders.clientId(session))
            .putI64(at + 16, Kinds.WITH_LIMIT.contains(type) ? orders.price(instrument) : NULL)
            .putI64(at + 24, Kinds.STOPS.contains(type) ? stopPrice(instrument, type, side == 1) : NULL)
            .putI64(at + 32, quantity).putU8(at + 40, side).putU8(at + 41, type.value())
            .putU8(at + 42, chance.below(2))
            .putU8(at + 43, type == OrderType.LIMIT && chance.percent(10) ? ReferenceOrder.POST_ONLY : 0);
    }

    CommandBytes amend(final OrderGenerator.Target target, final long until) {
        final CommandBytes c = CommandBytes.of(
                CommandBytes.AMEND_SPECIAL_ORDER, target.sender.id, target.instrument, until)
            .putI64(48, target.orderId).put(56, target.clientId)
            .put(72, chance.percent(85) ? ClientId.NONE : orders.clientId(target.sender))
            .putI64(88, NULL).putI64(96, NULL).putI64(104, NULL).putI64(112, NULL).putI64(120, NULL)
            .putU8(128, NULL_ENUM).putU8(129, NULL_ENUM);
        do {
            change(c, target);
        } while (chance.percent(30));
        final ReferenceOrder order = target.order;
        return state.logicVersion >= 8 && order != null && order.displayQuantity > 0 && chance.percent(20)
            ? c.putI64(96, order.displayQuantity * (order.instrument.mostParts + chance.below(2))) : c;
    }

    private void change(final CommandBytes c, final OrderGenerator.Target target) {
        final ReferenceOrder order = target.order;
        final boolean stop = order != null && Kinds.STOPS.contains(order.type);
        switch (chance.below(7)) {
            case 0 -> c.putI64(88, orders.amendedPrice(target));
            case 1 -> c.putI64(96, orders.amendedQuantity(target));
            case 2 -> c.putI64(104, stop || chance.percent(10)
                ? stopPrice(target.instrument, stop ? order.type : OrderType.STOP, stop && order.isBuy()) : NULL);
            case 3 -> c.putI64(112, order != null && order.displayQuantity > 0 || chance.percent(10)
                ? chance.between(0, 4) * orders.lot(target.instrument) : NULL);
            case 4 -> c.putU8(129, TimeInForce.GTD.value()).putI64(120, state.timeNs + chance.between(-100, 20_000));
            case 5 -> c.putU8(128, stop || chance.percent(10) ? stop().value() : NULL_ENUM);
            default -> c.putU8(129, chance.oneOf(0, 0, 1, 1, 1, 2, 3, 6, NULL_ENUM));
        }
    }
}
