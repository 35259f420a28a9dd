package io.everbook.gateway.futures;

import io.everbook.api.CancelOrder;
import io.everbook.gateway.json.ApiError;
import io.everbook.gateway.json.ApiException;
import io.everbook.gateway.json.ApiRequest;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.protocol.Reason;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Cancels a session's open orders of one kind, with one command for each. The engine's mass cancel would also remove
 * the stops that protect a position, which Binance keeps. It is used only by the gateway's thread.
 */
final class CancelAll implements RequestCallback {
    static final int BATCH = 128;

    private final GatewayContext gateway;
    private final ApiRequest call;
    private final OrderKind kind;
    private final Iterator<Order> orders;
    private int inFlight;
    private boolean mayHaveCancelled;
    private ApiException failure;

    CancelAll(final GatewayContext gateway, final ApiRequest call, final OrderKind kind, final List<Order> orders) {
        this.gateway = gateway;
        this.call = call;
        this.kind = kind;
        this.orders = orders.iterator();
    }

    void sendBatch() {
        final List<CancelOrder> batch = new ArrayList<>();
        while (batch.size() < BATCH && orders.hasNext()) {
            final Order order = gateway.exchange().orderCache(call.session()).order(orders.next().id());
            if (kind.isOpen(order)) {
                batch.add(new CancelOrder().orderId(order.id()).instrument(order.symbol().id()));
            }
        }
        inFlight = batch.size();
        if (batch.isEmpty()) {
            call.reply(FuturesJson.done("The operation of cancel all open order is done."));
        }
        batch.forEach(cancel -> gateway.correlator().submit(call.session(), cancel, new Memo(), () -> true, this));
    }

    @Override
    public void onDecided(final Decision decision) {
        final Reason reason = decision.result().reason();
        if (reason == Reason.NONE) {
            mayHaveCancelled = true;
        } else if (reason != Reason.UNKNOWN_ORDER) {
            failure = ApiException.rejected(ApiError.CANCEL_REJECTED, reason, null);
        }
        onAnswered();
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        mayHaveCancelled |= isInDoubt;
        failure = ApiError.UNAVAILABLE.of("Not submitted: " + reason + ".");
        onAnswered();
    }

    private void onAnswered() {
        if (--inFlight > 0) {
            return;
        }
        if (failure == null) {
            sendBatch();
        } else {
            call.fail(mayHaveCancelled
                ? ApiError.IN_DOUBT.of("The cancel stopped part-way, and orders may still be open. Send it again.")
                : failure);
        }
    }
}
