package io.everbook.gateway.futures;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.everbook.engine.TradingTerms;
import io.everbook.gateway.json.ApiRequest;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.FundingRates;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Tier;
import io.everbook.protocol.InstrumentState;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Handles the requests for the terms and current prices of perpetuals. It is used only by the gateway's thread. */
final class ContractApi {
    /** Binance's delivery date of every perpetual, in the year 2100. */
    private static final long NO_DELIVERY_MS = 4_133_404_800_000L;

    private final ExchangeView exchange;
    private final JsonArray rateLimits;

    ContractApi(final ExchangeView exchange, final JsonArray rateLimits) {
        this.exchange = exchange;
        this.rateLimits = rateLimits;
    }

    /** Returns the perpetuals that have a name, as the API lists them. */
    static Stream<Symbol> symbols(final ExchangeView exchange) {
        return exchange.perpetuals() == null ? Stream.empty() : exchange.perpetuals().markets().stream()
            .map(market -> exchange.symbols().of(market.instrument())).filter(Symbol::isNamed)
            .map(exchange.symbols()::listed);
    }

    /** Clients expect strings in exchangeFilters, so the limit of an account is a field of its own. */
    JsonElement exchangeInfo() {
        return Json.object("timezone", "UTC", "serverTime", Json.now(), "rateLimits", rateLimits,
            "exchangeFilters", new JsonArray(), "maxNumOrders", exchange.view().liveOrderLimit(0),
            "symbols", Json.array(symbols(exchange).map(this::describe)));
    }

    private JsonObject describe(final Symbol symbol) {
        final InstrumentState state = exchange.view().instrument(symbol.id()).state();
        final Tier first = market(symbol).settings().tiers().get(0);
        return Json.object("symbol", symbol.pair(), "pair", symbol.asPair().name(),
            "name", exchange.symbols().of(symbol.id()).pair(), "contractType", "PERPETUAL",
            "deliveryDate", Json.timeMs(NO_DELIVERY_MS), "status", status(symbol), "state", state.name(),
            "closingOnly", exchange.view().listingDetails(symbol.id()).isClosingOnly(),
            "onboardDate", 0, "underlyingType", "COIN", "underlyingSubType", new JsonArray(), "triggerProtect", "0",
            "maintMarginPercent", FuturesJson.fraction(first.maintenanceRate()).movePointRight(2),
            "requiredMarginPercent",
            BigDecimal.valueOf(100).divide(BigDecimal.valueOf(first.maxLeverage()), 4, RoundingMode.UP),
            "marketTakeBound", BigDecimal.valueOf(exchange.view().listingDetails(symbol.id()).executionBand(), 4),
            "baseAsset", symbol.underlying(), "quoteAsset", symbol.quote(), "marginAsset", symbol.quote(),
            "pricePrecision", symbol.price().places(), "quantityPrecision", symbol.quantity().places(),
            "baseAssetPrecision", symbol.baseUnits().places(), "quotePrecision", symbol.quoteUnits().places(),
            "liquidationFee", FuturesJson.fraction(market(symbol).settings().penalty()),
            "orderTypes", Json.array(
                Stream.concat(Stream.of(FuturesOrderParser.PLAIN_TYPES), Stream.of(FuturesOrderParser.ALGO_TYPES))),
            "timeInForce", Json.array(Stream.of(FuturesOrderParser.TIMES_IN_FORCE)),
            "filters", Json.array(SharedHandlers.filters(exchange, symbol).asList().stream()
                .map(each -> filter(each.getAsJsonObject())).filter(Objects::nonNull)));
    }

    /** One of the spot API's words would make a strict client reject the whole list. */
    private String status(final Symbol symbol) {
        final String spot = SharedHandlers.status(exchange, symbol);
        return !exchange.symbols().style().listsPairNames() ? spot : switch (spot) {
            case "HALT" -> "TRADING_HALT";
            case "PRE_TRADING", "AUCTION_MATCH" -> "PENDING_TRADING";
            case "BREAK" -> "CLOSE";
            default -> spot;
        };
    }

    private static JsonObject filter(final JsonObject spot) {
        return switch (spot.get("filterType").getAsString()) {
            case "ICEBERG_PARTS", "TRAILING_DELTA" -> null;
            case "NOTIONAL" -> Json.object("filterType", "MIN_NOTIONAL", "notional", spot.get("minNotional"));
            case "MAX_NUM_ORDERS" -> Json.object("filterType", "MAX_NUM_ORDERS", "limit", spot.get("maxNumOrders"));
            case "MAX_NUM_ALGO_ORDERS" ->
                Json.object("filterType", "MAX_NUM_ALGO_ORDERS", "limit", spot.get("maxNumAlgoOrders"));
            default -> spot;
        };
    }

    JsonElement premiumIndex(final ApiRequest call) {
        return call.params.has("symbol") ? premium(call.params.symbol(exchange))
            : Json.array(symbols(exchange).map(this::premium));
    }

    /** Despite its name, Binance's lastFundingRate is the estimate for the next payment. */
    private JsonObject premium(final Symbol symbol) {
        final MarketStatus market = market(symbol);
        return Json.object("symbol", symbol.pair(), "markPrice", symbol.price().of(market.mark()),
            "indexPrice", symbol.price().of(market.index()), "priced", market.priced(),
            "estimatedSettlePrice",
            symbol.price().of(market.settlementPrice() == 0 ? market.index() : market.settlementPrice()),
            "lastFundingRate", FundingRates.perInterval(market.runningRate(), market.settings()),
            "interestRate", FundingRates.perInterval(market.settings().interest(), market.settings()),
            "nextFundingTime", Json.timeMs(market.nextFundingMs()), "time", Json.now());
    }

    JsonElement fundingInfo(final ApiRequest call) {
        return Json.array(call.params.symbolOrAll(exchange).stream().map(symbol -> {
            final PerpetualSettings settings = market(symbol).settings();
            final BigDecimal hours = BigDecimal.valueOf(settings.intervalMs())
                .divide(BigDecimal.valueOf(TimeUnit.HOURS.toMillis(1)), MathContext.DECIMAL32);
            return Json.object("symbol", symbol.pair(),
                "adjustedFundingRateCap", FundingRates.perInterval(settings.cap(), settings),
                "adjustedFundingRateFloor", FundingRates.perInterval(-settings.cap(), settings),
                "fundingIntervalHours", new JsonPrimitive(hours));
        }));
    }

    JsonElement openInterest(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        return Json.object("symbol", symbol.pair(), "openInterest", symbol.quantity().of(market(symbol).openInterest()),
            "time", Json.now());
    }

    JsonElement commission(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final TradingTerms terms = exchange.view().tradingTerms(call.session(), symbol.id());
        return Json.object("symbol", symbol.pair(), "makerCommissionRate", FuturesJson.fraction(terms.makerRate()),
            "takerCommissionRate", FuturesJson.fraction(terms.takerRate()));
    }

    JsonElement brackets(final ApiRequest call) {
        return Json.array(call.params.symbolOrAll(exchange).stream()
            .map(symbol -> Json.object("symbol", symbol.pair(), "brackets", new Brackets(exchange, symbol).json())));
    }

    private MarketStatus market(final Symbol symbol) {
        return exchange.perpetuals().market(symbol.id());
    }
}
