package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Predicts whether orders are admitted when they are entered, changed or triggered (MGN-5). */
final class Admissions {
    private static final Set<Reason> OTHER_CHECKS = EnumSet.of(
        Reason.WRONG_STATE, Reason.UNKNOWN_ORDER, Reason.WOULD_NOT_REDUCE, Reason.PRICE_OUTSIDE_BAND,
        Reason.PRICE_BELOW_MINIMUM, Reason.PRICE_ABOVE_MAXIMUM, Reason.NO_LIQUIDITY, Reason.WOULD_TRIGGER,
        Reason.POST_ONLY_WOULD_TRADE);

    private final Model model;
    private final Matching matching;

    Admissions(final Model model, final Matching matching) {
        this.model = model;
        this.matching = matching;
    }

    /** Enters an order or a list. The replaced order may be null. */
    void enter(final String path, final List<Order> legs, final Order replaced) {
        final Order first = legs.get(0);
        if (model.isRejected(OTHER_CHECKS)) {
            return;
        }
        final Reason reason = first.peg == null || pricePeg(first) ? admit(first, replaced) : Reason.NO_REFERENCE;
        if (reason == Reason.NONE && replaced != null) {
            model.end(path, replaced, EndReason.REPLACED);
        }
        if (model.respond(path, reason)) {
            for (final Order leg : legs) {
                leg.id = model.take(Event.Accepted.class).orderId();
                model.add(leg);
            }
            matching.start(first);
        }
    }

    /** The orders of a quote are checked one by one, in {@link #onQuote}. */
    void quote() {
        model.isRejected(OTHER_CHECKS);
    }

    void onQuote(final Event.Accepted event) {
        final Position position = model.position(event.account(), event.instrument());
        final Order order = new Order(
            position, event.side() == Side.BUY ? 1 : -1, event.price(), position.market.lots(event.quantity()));
        order.id = event.orderId();
        goLive("quote", order, null);
    }

    void amend(final Order old, final long price, final long totalLots) {
        if (model.isRejected(OTHER_CHECKS) || totalLots <= old.executed) {
            return;
        }
        final Order order = old.copy();
        order.price = price == 0 ? old.price : price;
        order.lots = totalLots - old.executed;
        if (model.respond("amend", admit(order, old))) {
            final Event.Amended event = model.take(Event.Amended.class);
            model.remove(old);
            model.add(order);
            order.position.orderMargin.isDue = true;
            if (!event.priorityKept()) {
                matching.start(order);
            } else if (!order.isParked()) {
                order.shown = Math.min(order.shown, order.lots);
                order.position.market.book(order.sign).add(order);
            }
        }
    }

    /** The engine has trimmed a reduce-only order, or moved a peg. */
    void onAmended(final Event.Amended event) {
        final Order order = model.orders.get(event.orderId());
        if (!event.priorityKept() && order.peg == null) {
            model.parkAgain(order);
        } else if (event.priorityKept()) {
            order.lots = order.position.market.lots(event.leavesQuantity());
            order.shown = Math.min(order.shown, order.lots);
            model.tally.add("RED-1", "trimmed");
        } else {
            final Order old = order.copy();
            model.remove(order);
            model.add(old);
            order.price = event.price();
            goLive("peg", order, old);
        }
    }

    void onTriggered(final Event.Triggered event) {
        final Order order = model.orders.get(event.orderId());
        model.tally.add("trigger", order.isPending ? "leg" : order.trigger);
        require(order.isPending || order.trigger == StopTrigger.LAST || order.isDueOnMarkOrIndex(), "PRC-5", order);
        order.protects = !order.isPending && order.isReduceOnly && order.position.market.hasCrashRules
            ? order.trigger : null;
        order.trigger = order.isPending ? order.trigger : null;
        order.isPending = false;
        final boolean isRefused = order.position.market.state != InstrumentState.CONTINUOUS && order.protects != null
            && model.peek() instanceof Event.Amended again && !again.priorityKept() && again.orderId() == order.id;
        if (!isRefused && !new Event.Ended(order.id, EndReason.WRONG_STATE).equals(model.peek())) {
            model.remove(order);
            goLive("activation", order, null);
        }
    }

    private void goLive(final String path, final Order order, final Order replaced) {
        final Reason reason = admit(order, replaced);
        if (replaced != null) {
            model.remove(replaced);
        }
        model.add(order);
        if (reason == Reason.NONE) {
            model.tally.add(path, reason);
            matching.start(order);
        } else {
            model.end(path, order, EndReason.valueOf(reason.name()));
        }
    }

    private Reason admit(final Order order, final Order replaced) {
        final Market market = order.position.market;
        Order valued = order;
        if (order.isMarket && order.counts()) {
            if (market.isMatching()) {
                valued = Matching.tryOut(order, false, order.lots);
            } else if (market.bands.entry() == 0) {
                return Reason.NO_REFERENCE;
            } else {
                order.price = Bands.edge(market.mark, market.bands.entry(), order.sign);
                model.tally.add("MGN-5", "market order in a call");
            }
        }
        final MarginRules.Admission admission = MarginRules.admit(valued, replaced);
        if (admission.topUp() > 0) {
            model.moveMargin(order.position, admission.topUp());
            model.tally.add("MGN-5", "isolated wallet funded");
        }
        if (admission.needsMargin()) {
            order.position.orderMargin.onOrder(valued, admission.topUp());
        }
        return admission.reason();
    }

    private static boolean pricePeg(final Order order) {
        for (final Order best : order.position.market.book(order.peg == PegPrice.PRIMARY ? order.sign : -order.sign)) {
            if (best.peg == null && best.shown > 0) {
                order.price = best.price + order.pegOffset;
                return true;
            }
        }
        return false;
    }
}
