package io.everbook.gateway.state;

import io.everbook.api.ClientOrderId;
import io.everbook.api.PositionTie;
import io.everbook.engine.VenueView;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;

import java.math.BigDecimal;
import java.util.UUID;

/** Builds the {@link Order} of a live order from the engine's state, when the records that entered it are not read. */
final class SnapshotOrders {
    private SnapshotOrders() {
    }

    /**
     * Builds an order. Trades that are not known are valued at the order's limit price.
     *
     * @param earlier an earlier state of the order, which supplies what the engine does not hold. It is ignored if it
     *                is null or has another id or client order id.
     */
    static Order of(final VenueView view, final Symbol symbol, final VenueView.LiveOrder live, final Order earlier) {
        final VenueView.OrderDetails details = view.details(live.orderId());
        final OrderTerms terms = terms(live, details, view.tie(live.orderId()));
        final Order.Stage stage = details.isPendingLeg() ? Order.Stage.PENDING_LEG : Order.Stage.of(live.type());
        final boolean isSame = earlier != null && earlier.id() == live.orderId() && earlier.session() == live.session()
            && earlier.terms().clientId().equals(terms.clientId());
        final Order base = isSame ? earlier : new Order(live.orderId(), live.session(), symbol, terms, stage, 0);
        final long executed = live.quantity() - live.leaves();
        final BigDecimal unknown =
            symbol.notional(live.price() == OrderTerms.NONE ? 0 : live.price(), executed - base.executed());
        return new Order(live.orderId(), live.session(), symbol, completed(terms, base, stage), live.leaves(), executed,
            executed == base.executed() ? base.notional() : base.notional().add(unknown), stage, null,
            base.enteredNs(), base.changedNs(), base.busts())
            .withOrigin(view.customers().holderOf(details.account()));
    }

    /** An order without an entry time was itself pieced together, so the engine's terms are the better ones. */
    private static OrderTerms completed(final OrderTerms terms, final Order earlier, final Order.Stage stage) {
        final OrderTerms known = earlier.terms();
        final OrderTerms named = terms.renamed(known.name(), known.clientId(), known.attributes());
        return earlier.enteredNs() == 0 ? named : named.entered(known.instructions(), known.listId())
            .retyped(stage == Order.Stage.WORKING ? known.type() : terms.type(), terms.timeInForce());
    }

    private static OrderTerms terms(
        final VenueView.LiveOrder live, final VenueView.OrderDetails details, final PositionTie tie) {
        final UUID clientId = new UUID(live.clientIdHigh(), live.clientIdLow());
        final Instructions.Peg peg = details.type() != OrderType.PEGGED ? null : new Instructions.Peg(
            details.pegPrice(), details.pegOffset(), details.pegLimit(), details.pegPrice() == PegPrice.NULL_VAL);
        return new OrderTerms(ClientOrderId.text(clientId), clientId, live.side(), details.type(), live.timeInForce(),
            details.isPostOnly(), live.price(), details.stopPrice(), details.displayQuantity(), live.quantity(),
            details.listId(), details.expireTimeNs(), new Instructions(details.account(), details.isReduceOnly(),
                details.minQuantity(), details.quoteAmount(), details.trailing(), peg, details.selfTradePrevention(),
                details.contingency(), details.trigger(), Origin.CUSTOMER, 0, tie), "");
    }
}
