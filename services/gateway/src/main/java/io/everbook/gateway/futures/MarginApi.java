package io.everbook.gateway.futures;

import com.google.gson.JsonElement;
import io.everbook.gateway.json.ApiError;
import io.everbook.gateway.json.ApiException;
import io.everbook.gateway.json.ApiRequest;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.Params;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.protocol.Reason;

import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Handles the requests that change leverage and margin. It is used only by the gateway's thread. */
final class MarginApi {
    private final ExchangeView exchange;
    private final SharedHandlers shared;

    MarginApi(final ExchangeView exchange, final SharedHandlers shared) {
        this.exchange = exchange;
        this.shared = shared;
    }

    static JsonElement setPositionMode(final ApiRequest call) {
        FuturesError.HEDGE_MODE.unless(!call.params.flag("dualSidePosition", false), FuturesOrderParser.ONE_WAY);
        return FuturesJson.done("success");
    }

    static JsonElement setAssetMode(final ApiRequest call) {
        if (call.params.flag("multiAssetsMargin", false)) {
            throw Params.malformed("multiAssetsMargin", "is true, but only a perpetual's quote asset is its margin");
        }
        return FuturesJson.done("success");
    }

    void setLeverage(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final int account = PositionApi.accountOf(exchange, call);
        final long leverage = call.params.whole("leverage");
        final Brackets brackets = new Brackets(exchange, symbol);
        FuturesError.INVALID_LEVERAGE.unless(leverage >= 1 && leverage <= brackets.maxLeverage(),
            "Leverage " + leverage + " is not valid; it must be from 1 to " + brackets.maxLeverage() + ".");
        shared.submit(call, PerpetualCommands.setLeverage(account, symbol.id(), (int) leverage), () -> { },
            responder(call, error -> error.reason() != Reason.INSUFFICIENT_BALANCE ? FuturesError.ofOrder(error)
                : FuturesError.LEVERAGE_TOO_LOW.from(error, error.getMessage()),
            Json.object("symbol", symbol.pair(), "leverage", leverage,
                "maxNotionalValue", brackets.maxNotional((int) leverage))));
    }

    void setMode(final ApiRequest call) {
        final int instrument = call.params.symbol(exchange).id();
        final int account = PositionApi.accountOf(exchange, call);
        final MarginMode mode = "ISOLATED".equals(call.params.requiredWord("marginType", "ISOLATED", "CROSSED"))
            ? MarginMode.ISOLATED : MarginMode.CROSS;
        shared.submit(call, PerpetualCommands.setMarginMode(account, instrument, mode),
            () -> FuturesError.SAME_MARGIN_TYPE.unless(position(account, instrument).mode() != mode,
                "No need to change margin type."),
            responder(call, FuturesError::ofMarginType, FuturesJson.done("success")));
    }

    void move(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final int account = PositionApi.accountOf(exchange, call);
        FuturesOrderParser.requireOneWay(call.params);
        final boolean adds = "1".equals(call.params.requiredWord("type", "1", "2"));
        final long amount = call.params.decimal("amount", symbol.quoteUnits());
        FuturesError.AMOUNT_NOT_POSITIVE.unless(amount > 0,
            "Parameter 'amount' is " + symbol.quoteUnits().format(amount) + ", but must be positive.");
        shared.submitOnce(call, PerpetualCommands.moveMargin(account, symbol.id(), adds ? amount : -amount),
            () -> FuturesError.NOT_ISOLATED.unless(position(account, symbol.id()).mode() == MarginMode.ISOLATED,
                "Margin can be added to or removed from an isolated position only."),
            responder(call, error -> FuturesError.ofMarginMove(error, adds),
            Json.with(FuturesJson.done("Successfully modify position margin."),
                "amount", symbol.quoteUnits().of(amount), "type", adds ? 1 : 2)));
    }

    /** The instrument may have been removed while the request waited. */
    private PositionStatus position(final int account, final int instrument) {
        ApiError.UNKNOWN_SYMBOL.unless(
            exchange.isPerpetual(instrument) && exchange.view().instrument(instrument) != null, "Invalid symbol.");
        return exchange.perpetuals().position(account, instrument);
    }

    /** The usual advice about client order ids does not apply to these commands. */
    private static Consumer<Decision> responder(
        final ApiRequest call, final UnaryOperator<ApiException> errors, final JsonElement result) {
        call.translateErrors(error -> error.fault() != ApiError.IN_DOUBT ? errors.apply(error)
            : ApiError.IN_DOUBT.of("Execution status unknown. Send the same signed request again. Give a"
                + " positionMargin a new timestamp only if it has a clientTranId, and only within 5 minutes."));
        return decision -> {
            if (decision.result().reason() != Reason.NONE) {
                throw ApiException.rejected(ApiError.ORDER_REJECTED, decision.result().reason(), null);
            }
            call.reply(result);
        };
    }
}
