package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.api.Command;
import io.everbook.api.ProtectMarketMaker;
import io.everbook.api.SetCancelCountdown;
import io.everbook.api.internal.Feature;
import io.everbook.engine.ProtectionStatus;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.GatewayContext;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Handles the requests for market-maker protection and for countdowns, for spot symbols and perpetuals. The engine
 * holds all their state, so any gateway can serve the next request. It is used only by the gateway's thread.
 */
final class ProtectionApi {
    static final long MILLIS_MAX = 99_999_999;

    private static final String LIMIT = "qtyLimit";
    private static final String WINDOW = "windowTimeInMilliseconds";

    private final GatewayContext gateway;
    private final ExchangeView exchange;

    ProtectionApi(final GatewayContext gateway) {
        this.gateway = gateway;
        exchange = gateway.exchange();
    }

    void status(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        call.params.requireAllRead();
        Submission.afterFence(gateway.correlator(), call, () -> call.reply(status(call, symbol)));
    }

    private JsonObject status(final ApiRequest call, final Symbol symbol) {
        final ProtectionStatus status = exchange.view().protection(call.session(), symbol.id());
        return Json.object("symbol", symbol.pair(), "status", status.state(),
            LIMIT, symbol.quantity().of(status.quantityLimit()),
            WINDOW, TimeUnit.NANOSECONDS.toMillis(status.windowNs()),
            "executedQty", symbol.quantity().of(status.executed()), "coversOrders", status.coversOrders());
    }

    void set(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final long limit = call.params.decimal(LIMIT, symbol.quantity());
        if (limit < 0) {
            throw Params.malformed(LIMIT, "must not be negative");
        }
        final long windowMs = limit == 0 ? call.params.whole(WINDOW, 0) : call.params.whole(WINDOW);
        if (limit > 0 && (windowMs < 1 || windowMs > MILLIS_MAX)) {
            throw Params.malformed(WINDOW, "must be from 1 to " + MILLIS_MAX);
        }
        submit(call, new ProtectMarketMaker().instrument(symbol.id()).quantityLimit(limit)
            .windowNs(TimeUnit.MILLISECONDS.toNanos(windowMs)), () -> status(call, symbol));
    }

    void reset(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        submit(call, new ProtectMarketMaker().instrument(symbol.id()).quantityLimit(ProtectionStatus.RESET),
            () -> status(call, symbol));
    }

    void countDown(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final long timeMs = call.params.whole("countdownTime");
        submit(call, new SetCancelCountdown().instrument(symbol.id()).timeoutNs(TimeUnit.MILLISECONDS.toNanos(timeMs)),
            () -> Json.object("symbol", symbol.pair(), "countdownTime", Long.toString(timeMs)));
    }

    private void submit(final ApiRequest call, final Command<?> command, final Supplier<JsonObject> result) {
        ApiError.UNSUPPORTED.unless(Feature.MAKER_PROTECTIONS.isIn(exchange.engine().logicVersion()),
            "This request needs an exchange at logic version " + Feature.MAKER_PROTECTIONS.since() + ".");
        Submission.whenAccepted(gateway.correlator(), call, command, () -> call.reply(result.get()));
    }

    /** Returns the event of the user streams. */
    static JsonObject triggered(final ExchangeView exchange, final Decision.Trip trip, final long timeNs) {
        return Json.object("e", exchange.isPerpetual(trip.symbol().id()) ? "MMP_TRIGGERED" : "mmpTriggered",
            "E", Json.time(timeNs), "s", exchange.symbols().listedName(trip.symbol()),
            "q", trip.symbol().quantity().of(trip.executed()));
    }
}
