package io.everbook.engine.order;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.TradeView;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Orders;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.host.Request;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Session;
import io.everbook.engine.trade.Clearing;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * Enters the orders and books the trades that an extension requests (EXT-7). They use ordinary orders of the operator
 * session, so that settlement, busts and all readers of events treat them like any other.
 */
public final class RequestedOrders {
    private final EngineState state;
    private final OrderEntry entry;
    private final PreTradeRiskCheck riskCheck;
    private final Activations activations;
    private final Clearing clearing;
    private final OrderCloser closer;
    private final EventPublisher publisher;
    private final OrderTerms terms = OrderTerms.plain();

    /** Creates the component. */
    public RequestedOrders(
        final EngineState state,
        final OrderEntry entry,
        final PreTradeRiskCheck riskCheck,
        final Activations activations,
        final Clearing clearing,
        final OrderCloser closer,
        final EventPublisher publisher) {
        this.state = state;
        this.entry = entry;
        this.riskCheck = riskCheck;
        this.activations = activations;
        this.clearing = clearing;
        this.closer = closer;
        this.publisher = publisher;
    }

    /** Enters and runs an order. The instrument may be frozen afterwards. */
    public void enter(final Request request) {
        final int order = accept(request, request.account, request.side, request.timeInForce);
        if (isFunded(request.instrument, order)) {
            entry.begin(request.instrument, order);
            activations.finish(request.instrument);
        } else {
            closer.cancel(order, EndReason.INSUFFICIENT_BALANCE);
        }
    }

    /** Books a trade. Both orders are cancelled if it cannot be settled. */
    public void book(final Request request) {
        final Instrument instrument = request.instrument;
        final int buy = accept(request, request.account, Side.BUY, TimeInForce.IOC);
        final int sell = accept(request, request.seller, Side.SELL, TimeInForce.IOC);
        if (isFunded(instrument, buy) && isFunded(instrument, sell)
            && clearing.prepare(instrument, TradeView.Kind.OFF_BOOK, buy, sell, request.price, request.quantity)) {
            state.slab().fill(buy, request.quantity);
            state.slab().fill(sell, request.quantity);
            clearing.crossed(instrument, Liquidity.OFF_BOOK, buy, sell, request.price, request.quantity);
            closer.free(buy);
            closer.free(sell);
            activations.finish(instrument);
        } else {
            final EndReason reason = instrument.isCleared() ? EndReason.EXTENSION : EndReason.INSUFFICIENT_BALANCE;
            closer.cancel(buy, reason);
            closer.cancel(sell, reason);
        }
    }

    /** Postings and trades since the request may have used the money. */
    private boolean isFunded(final Instrument instrument, final int order) {
        if (instrument.isCleared()) {
            riskCheck.reserves().update(order);
            return true;
        }
        return riskCheck.admits(instrument, order, OrderTerms.NONE);
    }

    private int accept(final Request request, final int account, final Side side, final TimeInForce timeInForce) {
        final Session operator = state.sessions().find(Operator.SESSION);
        terms.clientIdHigh = ExtensionIds.clientIdHigh(request.instrument.ownership().extension(), request.tag);
        terms.clientIdLow = state.nextExecutionId();
        terms.nameHash = Orders.nameHash(operator.slot(), terms.clientIdHigh, terms.clientIdLow);
        terms.accountKey = state.accounts().keyOf(account);
        terms.price = request.price;
        terms.quantity = request.quantity;
        terms.side = side.value();
        terms.type = OrderTerms.LIMIT;
        terms.timeInForce = timeInForce.value();
        final int order = entry.create(operator, request.instrument, terms);
        if (state.ledger().isKept()) {
            state.ledger().funds().set(order, OrderFunds.RATES, 0);
        }
        publisher.requested(request.instrument, order, terms);
        return order;
    }
}
