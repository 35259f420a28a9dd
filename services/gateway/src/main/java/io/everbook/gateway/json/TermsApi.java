package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.TradingTerms;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/** Handles the JSON queries about a customer's fees, filters and rights. It is used only by the gateway's thread. */
final class TermsApi {
    private static final int RATE_PLACES = 6;
    private static final int SHOWN_PLACES = 8;

    private final ExchangeView exchange;

    TermsApi(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    /** The fields of the account query that describe its terms. */
    static JsonObject ofAccount(final TradingTerms terms) {
        return Json.object("makerCommission", basisPoints(terms.makerRate()),
            "takerCommission", basisPoints(terms.takerRate()), "buyerCommission", 0, "sellerCommission", 0,
            "commissionRates", allRates(terms.makerRate(), terms.takerRate()), "canTrade", terms.isEnabled(),
            "brokered", false, "requireSelfTradePrevention", false, "preventSor", false);
    }

    /** The response to a test order that asks for its rates. */
    static JsonObject ofOrder(final TradingTerms terms) {
        return Json.object("standardCommissionForOrder", rates(terms.makerRate(), terms.takerRate()),
            "specialCommissionForOrder", rates(0, 0), "taxCommissionForOrder", rates(0, 0), "discount", noDiscount());
    }

    JsonElement commission(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final TradingTerms terms = terms(call, symbol);
        return Json.object("symbol", symbol.pair(),
            "standardCommission", allRates(terms.makerRate(), terms.takerRate()), "specialCommission", allRates(0, 0),
            "taxCommission", allRates(0, 0), "discount", noDiscount());
    }

    JsonElement tradeFees(final ApiRequest call) {
        final List<Symbol> symbols = call.params.symbolOrAll(exchange);
        return Json.array(symbols.stream().map(symbol -> Json.object("symbol", symbol.pair(),
            "makerCommission", rate(terms(call, symbol).makerRate()),
            "takerCommission", rate(terms(call, symbol).takerRate()))));
    }

    JsonElement filters(final ApiRequest call) {
        final JsonArray filters = ExchangeInfoApi.filters(exchange, call.params.symbol(exchange));
        return Json.object("exchangeFilters", ExchangeInfoApi.exchangeFilters(exchange.view(), call.session()),
            "symbolFilters", filters, "assetFilters", Json.array());
    }

    /** Lists the assets, none of which can be deposited or withdrawn through a gateway. */
    JsonElement assets(final ApiRequest call) {
        final String only = call.params.text("asset", null);
        final JsonObject assets = new JsonObject();
        exchange.symbols().all().stream().flatMap(symbol ->
            exchange.isPerpetual(symbol.id()) ? Stream.of(symbol.quote()) : Stream.of(symbol.base(), symbol.quote()))
            .filter(asset -> only == null || only.equals(asset)).forEach(asset -> assets.add(asset, Json.object(
                "depositStatus", false, "withdrawStatus", false, "minWithdrawAmount", "0", "withdrawFee", "0")));
        return assets;
    }

    JsonElement keyRights(final ApiRequest call) {
        final ParticipantKey key = call.customer.key();
        return Json.object("ipRestrict", !key.networks().isEmpty(), "enableReading", true,
            "enableSpotAndMarginTrading", key.has(KeyRight.TRADER), "enableWithdrawals", false,
            "enableInternalTransfer", false, "enableMargin", false,
            "enableFutures", key.has(KeyRight.TRADER) && exchange.perpetuals() != null);
    }

    private TradingTerms terms(final ApiRequest call, final Symbol symbol) {
        return exchange.view().tradingTerms(call.session(), symbol.id());
    }

    private static JsonObject rates(final int maker, final int taker) {
        return Json.object("maker", rate(maker), "taker", rate(taker));
    }

    private static JsonObject allRates(final int maker, final int taker) {
        return Json.with(rates(maker, taker), "buyer", rate(0), "seller", rate(0));
    }

    private static JsonObject noDiscount() {
        return Json.object(
            "enabledForAccount", false, "enabledForSymbol", false, "discountAsset", null, "discount", rate(0));
    }

    static BigDecimal rate(final int millionths) {
        return BigDecimal.valueOf(millionths, RATE_PLACES).setScale(SHOWN_PLACES);
    }

    /** Rounds up, so that a client that knows only this field never expects too low a fee. */
    private static int basisPoints(final int millionths) {
        return -Math.floorDiv(-millionths, 100);
    }
}
