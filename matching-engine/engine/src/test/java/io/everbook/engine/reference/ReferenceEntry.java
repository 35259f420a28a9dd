package io.everbook.engine.reference;

import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * New orders, one by one or as a list: read, judged whole, accepted, and set going.
 */
final class ReferenceEntry {
    private static final int FIRST_LEG = 56;
    private static final int LEG_LENGTH = 48;

    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceEntry(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    Outcome plain(final ReferenceSession sender, final CommandBytes c) {
        final ReferenceOrder order = order(sender, c, c.i32(84));
        order.clientId = c.clientId(48);
        order.price = c.i64(64);
        order.quantity = c.i64(72);
        terms(order, c, 80);
        return enter(List.of(order), Reason.NONE);
    }

    Outcome special(final ReferenceSession sender, final CommandBytes c) {
        return enter(List.of(specialOrder(sender, c)), Reason.NONE);
    }

    Outcome replace(final ReferenceSession sender, final CommandBytes c, final ReferenceCancels cancels) {
        final ReferenceOrder order = specialOrder(sender, c);
        final Reason failure = cancels.namingReason(sender, c);
        order.replaced = failure == Reason.NONE ? cancels.named(sender, c) : null;
        final Outcome outcome = judge(List.of(order), order.replaced == null
            ? ReferenceChecks.when(c.u8(176) == 1, failure)
            : ReferenceChecks.when(order.replaced.side != order.side, Reason.INVALID_COMBINATION));
        if (!outcome.isAccepted()) {
            return outcome;
        }
        if (failure != Reason.NONE) {
            state.event("CancelFailed", sender).with("commandNumber", c.number()).with("orderId", c.i64(152))
                .with("clientOrderId", c.clientId(160)).with("instrument", c.instrument()).with("reason", failure);
        } else {
            parts.endings.cancel(order.replaced, EndReason.REPLACED);
        }
        order.replaced = null;
        accept(List.of(order), true);
        return Outcome.accepted(order.id);
    }

    private ReferenceOrder specialOrder(final ReferenceSession sender, final CommandBytes c) {
        final ReferenceOrder order = order(sender, c, c.i32(140));
        order.clientId = c.clientId(48);
        order.price = c.i64(64);
        order.quantity = c.i64(72);
        order.quoteAmount = c.i64(80);
        order.stopPrice = c.i64(88);
        order.displayQuantity = c.i64(96);
        order.minQuantity = c.i64(104);
        order.expireTimeNs = c.i64(112);
        order.protection = c.i64(120);
        order.pegOffset = c.i64(128);
        order.trailing = c.i32(136);
        terms(order, c, 144);
        order.selfTradePrevention = SelfTradePrevention.get((short) c.u8(148));
        order.pegPrice = PegPrice.get((short) c.u8(149));
        order.tie = ReferenceTies.tieOf(state, c);
        order.execInst |= ReferenceOrder.SPECIAL | (order.tie == 0 ? 0 : ReferenceOrder.REDUCE_ONLY);
        return order;
    }

    Outcome list(final ReferenceSession sender, final CommandBytes c) {
        final Contingency contingency = Contingency.get((short) c.u8(48));
        final int length = ReferenceDecode.legsOf(c);
        final List<ReferenceOrder> legs = new ArrayList<>();
        for (int leg = 0; leg < length; leg++) {
            legs.add(leg(sender, c, FIRST_LEG + leg * LEG_LENGTH));
            legs.get(leg).pending = contingency != Contingency.OCO && leg > 0;
        }
        final ReferenceList list = new ReferenceList(contingency, legs);
        legs.forEach(leg -> leg.list = list);
        final boolean isRestEmpty = IntStream.range(FIRST_LEG + length * LEG_LENGTH, c.length())
            .allMatch(at -> c.u8(at) == 0);
        final Reason ofWhole = ReferenceChecks.when(!isRestEmpty || !isSound(list), Reason.INVALID_COMBINATION);
        if (contingency == Contingency.BRACKET) {
            ReferenceTies.makeExits(legs);
        }
        return enter(legs, ofWhole);
    }

    private ReferenceOrder leg(final ReferenceSession sender, final CommandBytes c, final int at) {
        final ReferenceOrder order = order(sender, c, c.i32(52));
        order.clientId = c.clientId(at);
        order.price = c.i64(at + 16);
        order.stopPrice = c.i64(at + 24);
        order.quantity = c.i64(at + 32);
        terms(order, c, at + 40);
        order.execInst |= ReferenceOrder.SPECIAL;
        return order;
    }

    private ReferenceOrder order(final ReferenceSession sender, final CommandBytes c, final int account) {
        final ReferenceOrder order = new ReferenceOrder();
        order.session = sender;
        order.instrument = state.instruments.get(c.instrument());
        order.account = account == 0 ? sender.account : account;
        return order;
    }

    private static void terms(final ReferenceOrder order, final CommandBytes c, final int at) {
        order.side = Side.get((short) c.u8(at));
        order.type = OrderType.get((short) c.u8(at + 1));
        order.timeInForce = TimeInForce.get((short) c.u8(at + 2));
        order.execInst = c.u8(at + 3);
    }

    /** Repeats first, the instrument, what is wrong with the command as a whole, then order by order. */
    private Outcome judge(final List<ReferenceOrder> orders, final Reason ofWhole) {
        for (final ReferenceOrder order : orders) {
            final ReferenceOrder first = order.session.repeatedBy(order.clientId);
            if (first != null) {
                state.event("OrderRepeated", order.session).with("commandNumber", state.decidingNumber)
                    .with("orderId", first.id).with("clientOrderId", order.clientId)
                    .with("executedQuantity", first.executed).with("leavesQuantity", first.live ? first.leaves() : 0)
                    .with("instrument", first.instrument.id).with("endReason", first.endReason);
                return new Outcome(Reason.DUPLICATE_CLIENT_ORDER_ID, first.id);
            }
        }
        return new Outcome(ReferenceChecks.first(
            () -> ReferenceChecks.when(orders.get(0).instrument == null, Reason.UNKNOWN_INSTRUMENT),
            () -> ofWhole,
            () -> parts.checks.entryReason(orders)), 0);
    }

    private Outcome enter(final List<ReferenceOrder> orders, final Reason ofWhole) {
        final Outcome outcome = judge(orders, ofWhole);
        if (!outcome.isAccepted()) {
            return outcome;
        }
        accept(orders, true);
        return Outcome.accepted(orders.get(0).id);
    }

    /** Takes orders that were judged, and sets the first of them going. */
    void accept(final List<ReferenceOrder> orders, final boolean answers) {
        orders.forEach(parts.ties::accept);
        orders.forEach(this::place);
        for (final ReferenceOrder order : orders) {
            parts.events.accepted(order, answers && order == orders.get(0));
        }
        orders.stream().filter(order -> order.pending || Kinds.isParked(order.type))
            .forEach(order -> order.instrument.parked.add(order));
        start(orders.get(0));
        parts.positions.trim(orders.get(0).instrument);
    }

    private void place(final ReferenceOrder order) {
        if (order.quoteAmount != NULL) {
            order.quantity = parts.reach.affordable(new ReferenceRun(order, NULL), order.quoteAmount);
        }
        state.slots.place(order, state.logicVersion >= 8);
        order.entryNumber = ++state.entries;
        order.live = true;
        if (order.has(ReferenceOrder.FOLLOWS)) {
            order.instrument.followed = null;
        }
        if (state.hasVenueRules() && Kinds.TRAILING.contains(order.type)) {
            Trigger.begin(order);
        }
        order.session.orders.add(order);
    }

    /** Whether the legs of a list fit together. */
    private static boolean isSound(final ReferenceList list) {
        final List<ReferenceOrder> legs = list.legs();
        final boolean timely = legs.stream().allMatch(
            leg -> leg.timeInForce == TimeInForce.GTC || leg.timeInForce == TimeInForce.DAY);
        final OrderType first = legs.get(0).type;
        final OrderType second = legs.get(1).type;
        final boolean works = first == OrderType.LIMIT || first == OrderType.MARKET;
        return timely && switch (list.contingency()) {
            case OCO -> isPair(legs.get(0), legs.get(1));
            case OTO -> works
                && (second == OrderType.MARKET || second == OrderType.LIMIT || Kinds.STOPS.contains(second));
            case BRACKET -> works && ReferenceTies.isBracket(legs);
            default -> works && isPair(legs.get(1), legs.get(2));
        };
    }

    private static boolean isPair(final ReferenceOrder limit, final ReferenceOrder stop) {
        return limit.type == OrderType.LIMIT && Kinds.STOPS.contains(stop.type) && limit.side == stop.side
            && limit.quantity == stop.quantity;
    }

    private void start(final ReferenceOrder order) {
        if (order.isParked()) {
            return;
        }
        if (order.quote && !parts.money.isCoveredAsEntered(order)) {
            parts.endings.cancel(order, EndReason.INSUFFICIENT_BALANCE);
        } else if (order.instrument.collects()) {
            parts.books.join(order);
        } else if (order.quantity == 0) {
            parts.endings.expire(order, EndReason.MARKET_REMAINDER);
        } else {
            parts.stops.afterRun(order.instrument, parts.matching.enter(order));
        }
    }
}
