package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.engine.ListingDetails;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.InstrumentState;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.stream.Stream;

/** Handles the requests for the definitions and trading rules of symbols. It is used only by the gateway's thread. */
final class ExchangeInfoApi {
    /** The engine's limit on trailing. */
    private static final int TRAILING_MAX = 9_999;

    private final SymbolCache withPermissions = new SymbolCache();
    private final SymbolCache withoutPermissions = new SymbolCache();
    private final ExchangeView exchange;
    private final JsonArray limits;

    /** All that a symbol's description depends on. */
    private record Rules(
        VenueView.Listing listing, boolean hasMinimumsOnMarket, int entryBand, int maxOpenOrders, int icebergParts,
        int parkedOrders, int peggedOrders, boolean isClosingOnly) {
    }

    ExchangeInfoApi(final ExchangeView exchange, final JsonArray limits) {
        this.exchange = exchange;
        this.limits = limits;
    }

    JsonElement exchangeInfo(final Params params) {
        final boolean showsPermissions = params.flag("showPermissionSets", true);
        final boolean wantsSpot = MarketParams.list(params.text("permissions", "SPOT")).contains("SPOT");
        final SymbolCache cache = showsPermissions ? withPermissions : withoutPermissions;
        return Json.object("timezone", "UTC", "serverTime", Json.now(), "rateLimits", limits,
            // XChange fails on an object in exchangeFilters, so the shares are fields of their own.
            "exchangeFilters", Json.array(), "maxNumOrders", exchange.view().liveOrderLimit(0),
            "maxNumIcebergOrders", exchange.view().icebergLimit(0),
            "symbols", Json.array(MarketParams.symbols(params, exchange).stream().filter(symbol -> wantsSpot)
                .map(symbol -> {
                    final Rules rules = rules(exchange.view(), symbol.id());
                    return cache.get(symbol, rules, () -> describe(symbol, rules, showsPermissions));
                })));
    }

    /** Lists the shares of a session's account. */
    static JsonArray exchangeFilters(final VenueView view, final int session) {
        final JsonArray filters = Json.array();
        if (view.liveOrderLimit(session) != 0) {
            filters.add(
                Json.object("filterType", "EXCHANGE_MAX_NUM_ORDERS", "maxNumOrders", view.liveOrderLimit(session)));
        }
        if (view.icebergLimit(session) != 0) {
            filters.add(Json.object(
                "filterType", "EXCHANGE_MAX_NUM_ICEBERG_ORDERS", "maxNumIcebergOrders", view.icebergLimit(session)));
        }
        return filters;
    }

    private static Rules rules(final VenueView view, final int instrument) {
        final ListingDetails details = view.listingDetails(instrument);
        return new Rules(view.instrument(instrument), view.hasMinimumsOnMarket(instrument), details.entryBand(),
            details.maxOpenOrders(), details.icebergParts(), details.parkedOrders(), details.peggedOrders(),
            details.isClosingOnly());
    }

    private JsonObject describe(final Symbol symbol, final Rules rules, final boolean showsPermissions) {
        final InstrumentState state = rules.listing().state();
        final int quotePlaces = symbol.quoteUnits().places();
        return Json.object("symbol", symbol.pair(), "status", MarketParams.status(exchange, symbol),
            "state", state.name(), "closingOnly", rules.isClosingOnly(), "maxNumPeggedOrders", rules.peggedOrders(),
            "baseAsset", symbol.base(), "baseAssetPrecision", symbol.quantity().places(), "quoteAsset", symbol.quote(),
            "quotePrecision", quotePlaces, "quoteAssetPrecision", quotePlaces,
            "baseCommissionPrecision", symbol.baseUnits().places(), "quoteCommissionPrecision", quotePlaces,
            "orderTypes", Json.array(Arrays.stream(OrderRequestParser.TYPES)), "icebergAllowed", true,
            "ocoAllowed", true, "otoAllowed", true, "opoAllowed", true, "quoteOrderQtyMarketAllowed", true,
            "allowTrailingStop", true, "cancelReplaceAllowed", true, "amendAllowed", true,
            "pegInstructionsAllowed", true, "isSpotTradingAllowed", true, "isMarginTradingAllowed", false,
            "permissions", Json.array(),
            "permissionSets", showsPermissions ? Json.array(Stream.of(Json.array("SPOT"))) : Json.array(),
            "defaultSelfTradePreventionMode", "NONE",
            "allowedSelfTradePreventionModes", Json.array(Arrays.stream(OrderRequestParser.PREVENTIONS)),
            "filters", filters(symbol, rules));
    }

    static JsonArray filters(final ExchangeView exchange, final Symbol symbol) {
        return filters(symbol, rules(exchange.view(), symbol.id()));
    }

    private static JsonArray filters(final Symbol symbol, final Rules rules) {
        final VenueView.Listing listing = rules.listing();
        final Decimals price = symbol.price();
        final JsonArray filters = Json.array(
            Json.object("filterType", "PRICE_FILTER", "minPrice", price.of(Math.max(0, listing.minPrice())),
                "maxPrice", price.of(listing.maxPrice()), "tickSize", price.of(listing.tickSize())),
            lots("LOT_SIZE", symbol.quantity(), listing),
            Json.object("filterType", "NOTIONAL", "minNotional", symbol.quoteUnits().of(listing.minNotional()),
                "applyMinToMarket", rules.hasMinimumsOnMarket(), "maxNotional", symbol.quoteUnits().of(Long.MAX_VALUE),
                "applyMaxToMarket", false, "avgPriceMins", 0),
            lots("MARKET_LOT_SIZE", symbol.quantity(), listing),
            Json.object("filterType", "ICEBERG_PARTS", "limit", rules.icebergParts()),
            Json.object("filterType", "TRAILING_DELTA", "minTrailingAboveDelta", 1,
                "maxTrailingAboveDelta", TRAILING_MAX, "minTrailingBelowDelta", 1,
                "maxTrailingBelowDelta", TRAILING_MAX));
        if (rules.entryBand() != 0) {
            filters.add(Json.object("filterType", "PERCENT_PRICE", "multiplierUp", multiplier(rules.entryBand()),
                "multiplierDown", multiplier(-rules.entryBand()), "avgPriceMins", 0));
        }
        if (rules.maxOpenOrders() != 0) {
            filters.add(Json.object("filterType", "MAX_NUM_ORDERS", "maxNumOrders", rules.maxOpenOrders()));
        }
        if (rules.parkedOrders() != 0) {
            filters.add(Json.object("filterType", "MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders", rules.parkedOrders()));
        }
        return filters;
    }

    private static JsonObject lots(final String type, final Decimals quantity, final VenueView.Listing listing) {
        return Json.object("filterType", type,
            "minQty", quantity.of(Math.max(listing.lotSize(), listing.minQuantity())),
            "maxQty", quantity.of(listing.maxQuantity()), "stepSize", quantity.of(listing.lotSize()));
    }

    private static BigDecimal multiplier(final int basisPoints) {
        return BigDecimal.ONE.add(BigDecimal.valueOf(basisPoints, 4));
    }

    /** The execution band never stops a taker from trading at a better price, so two multipliers are absent. */
    JsonElement executionRules(final Params params) {
        return Json.object("symbolRules", Json.array(MarketParams.symbols(params, exchange).stream().map(symbol -> {
            final int band = exchange.view().listingDetails(symbol.id()).executionBand();
            return Json.object("symbol", symbol.pair(), "rules", band == 0 ? Json.array() : Json.array(Json.object(
                "ruleType", "PRICE_RANGE", "bidLimitMultUp", multiplier(band), "askLimitMultDown", multiplier(-band))));
        })));
    }

    JsonElement referencePrice(final Params params) {
        final Symbol symbol = params.symbol(exchange);
        final BigDecimal price = referencePrice(exchange, symbol);
        ApiError.NO_REFERENCE_PRICE.unless(price != null, "This symbol doesn't have a reference price.");
        return Json.object("symbol", symbol.pair(), "referencePrice", price, "timestamp", Json.now());
    }

    /** Returns the centre of the price bands, or null. */
    static BigDecimal referencePrice(final ExchangeView exchange, final Symbol symbol) {
        final ListingDetails details = exchange.view().listingDetails(symbol.id());
        return details == null || details.referencePrice() == VenueView.NO_PRICE ? null
            : symbol.price().of(details.referencePrice());
    }

    /** Binance has no calculation type for the last price; EXTERNAL refers clients to the manual. */
    JsonElement referenceCalculation(final Params params) {
        return Json.object("symbol", MarketParams.symbol(params, exchange).pair(), "calculationType", "EXTERNAL",
            "externalCalculationId", 0);
    }
}
