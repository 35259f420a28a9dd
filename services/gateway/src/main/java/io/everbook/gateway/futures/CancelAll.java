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
import java.util.function.Predicate;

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
    /** The cancels that wait for paused work. They delay the response, but not the next batch. */
    private int pending;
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
            proceed();
        }
        batch.forEach(cancel -> gateway.correlator().submit(call.session(), cancel, new Memo(), () -> true, this));
    }

    @Override
    public Predicate<Order> awaitedCancels() {
        return order -> true;
    }

    @Override
    public void onHeld() {
        pending++;
        inFlight--;
        proceed();
    }

    @Override
    public void onDecided(final Decision decision) {
        final Reason reason = decision.result().reason();
        if (reason == Reason.NONE) {
            mayHaveCancelled = true;
        } else if (reason != Reason.UNKNOWN_ORDER) {
            failure = ApiException.rejected(ApiError.CANCEL_REJECTED, reason, null);
        }
        onAnswered(decision.result().isPending());
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        mayHaveCancelled |= isInDoubt;
        failure = ApiError.UNAVAILABLE.of("Not submitted: " + reason + ".");
        // Commands in flight are given up before the pending ones.
        onAnswered(inFlight == 0);
    }

    private void onAnswered(final boolean wasPending) {
        pending -= wasPending ? 1 : 0;
        inFlight -= wasPending ? 0 : 1;
        proceed();
    }

    private void proceed() {
        if (inFlight == 0 && failure == null && orders.hasNext()) {
            sendBatch();
        } else if (inFlight + pending == 0) {
            respond();
        }
    }

    private void respond() {
        if (failure == null) {
            call.reply(FuturesJson.done("The operation of cancel all open order is done."));
        } else {
            call.fail(mayHaveCancelled
                ? ApiError.IN_DOUBT.of("The cancel stopped part-way, and orders may still be open. Send it again.")
                : failure);
        }
    }
}
