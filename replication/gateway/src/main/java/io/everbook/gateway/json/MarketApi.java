package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles the public market data requests of the JSON API. It is used only by the gateway's thread.
 */
final class MarketApi {
    private static final Pattern INTERVAL = Pattern.compile("1s|(1|3|5|15|30)m|(1|2|4|6|8|12)h|[13]d|1w|1M");
    /** The epoch began on a Thursday, and weeks begin on Mondays. */
    private static final long MONDAY_MS = 4 * Candles.DAY;
    private static final int ROWS = 500;
    private static final int ROWS_MAX = 1_000;
    private static final int LEVELS = 100;
    private static final int LEVELS_MAX = 5_000;

    private final ExchangeView exchange;
    private final JsonArray limits;

    MarketApi(final ExchangeView exchange, final JsonArray limits) {
        this.exchange = exchange;
        this.limits = limits;
    }

    JsonElement exchangeInfo(final Params params) {
        params.text("showPermissionSets", null);
        final boolean wantsSpot = params.text("permissions", "SPOT").contains("SPOT");
        return Json.object("timezone", "UTC", "serverTime", Json.now(), "rateLimits", limits,
            "exchangeFilters", Json.array(),
            "symbols", Json.array(symbols(params).stream().filter(symbol -> wantsSpot).map(this::info)));
    }

    private List<Symbol> symbols(final Params params) {
        if (params.has("symbols")) {
            final List<Symbol> symbols = Stream.of(params.text("symbols").replaceAll("[\\[\\]\" ]", "").split(","))
                .distinct().map(exchange.symbols()::find).toList();
            ApiError.UNKNOWN_SYMBOL.unless(symbols.stream().allMatch(Objects::nonNull), "Invalid symbol.");
            return symbols;
        }
        return params.has("symbol") ? List.of(params.symbol(exchange)) : exchange.symbols().all();
    }

    private JsonObject info(final Symbol symbol) {
        final VenueView.Listing listing = exchange.view().instrument(symbol.id());
        final Decimals price = symbol.price();
        final Decimals quantity = symbol.quantity();
        return Json.object("symbol", symbol.pair(), "status", status(listing.state()), "state", listing.state().name(),
            "baseAsset", symbol.base(), "baseAssetPrecision", quantity.places(), "quoteAsset", symbol.quote(),
            "quotePrecision", symbol.quoteUnits().places(), "quoteAssetPrecision", symbol.quoteUnits().places(),
            "orderTypes", Json.array(Arrays.stream(OrderRequestParser.TYPES)), "icebergAllowed", true, "ocoAllowed",
            true, "otoAllowed", true, "quoteOrderQtyMarketAllowed", true, "allowTrailingStop", true,
            "cancelReplaceAllowed", true, "amendAllowed", true, "isSpotTradingAllowed", true,
            "isMarginTradingAllowed", false, "permissions", Json.array(),
            "permissionSets", Json.array(Stream.of(Json.array("SPOT"))), "defaultSelfTradePreventionMode", "NONE",
            "allowedSelfTradePreventionModes", Json.array(Arrays.stream(OrderRequestParser.PREVENTIONS)),
            "filters", Json.array(
                Json.object("filterType", "PRICE_FILTER", "minPrice", price.of(Math.max(0, listing.minPrice())),
                    "maxPrice", price.of(listing.maxPrice()), "tickSize", price.of(listing.tickSize())),
                Json.object("filterType", "LOT_SIZE",
                    "minQty", quantity.of(Math.max(listing.lotSize(), listing.minQuantity())),
                    "maxQty", quantity.of(listing.maxQuantity()), "stepSize", quantity.of(listing.lotSize())),
                Json.object("filterType", "NOTIONAL", "minNotional", symbol.quoteUnits().of(listing.minNotional()),
                    "applyMinToMarket", exchange.view().hasMinimumsOnMarket(symbol.id()),
                    "maxNotional", symbol.quoteUnits().of(Long.MAX_VALUE),
                    "applyMaxToMarket", false, "avgPriceMins", 0)));
    }

    private static String status(final InstrumentState state) {
        return switch (state) {
            case HALTED, CANCEL_ONLY -> "HALT";
            case CLOSED -> "BREAK";
            default -> "TRADING";
        };
    }

    JsonElement depth(final Params params) {
        return book(exchange, params.symbol(exchange), params.limit(LEVELS, LEVELS_MAX));
    }

    static JsonObject book(final ExchangeView exchange, final Symbol symbol, final int levels) {
        final Market market = exchange.market(symbol);
        return Json.object("lastUpdateId", market.changedAt(), "bids", levels(symbol, market.side(Side.BUY), levels),
            "asks", levels(symbol, market.side(Side.SELL), levels));
    }

    static JsonArray levels(final Symbol symbol, final Map<Long, Market.Level> side, final int most) {
        return Json.array(side.entrySet().stream().limit(most).map(level ->
            Json.array(symbol.price().of(level.getKey()), symbol.quantity().of(level.getValue().quantity()))));
    }

    JsonElement trades(final Params params) {
        final Symbol symbol = params.symbol(exchange);
        return Json.array(last(List.copyOf(exchange.market(symbol).trades()), params.limit(ROWS, ROWS_MAX)).map(trade ->
            Json.object("id", trade.id(), "price", symbol.price().of(trade.price()),
                "qty", symbol.quantity().of(trade.quantity()),
                "quoteQty", symbol.notional(trade.price(), trade.quantity()), "time", Json.time(trade.timeNs()),
                "isBuyerMaker", trade.isBuyerMaker(), "isBestMatch", true)));
    }

    /** Each trade is an aggregate of its own. */
    JsonElement aggregateTrades(final Params params) {
        final Symbol symbol = params.symbol(exchange);
        return Json.array(page(params, "fromId", exchange.market(symbol).trades().stream(), Market.Trade::id,
            trade -> trade.timeNs()).map(trade -> Json.object("a", trade.id(),
            "p", symbol.price().of(trade.price()), "q", symbol.quantity().of(trade.quantity()), "f", trade.id(),
            "l", trade.id(), "T", Json.time(trade.timeNs()), "m", trade.isBuyerMaker(), "M", true)));
    }

    /** Returns the first entries from the requested id or time on, or the latest entries if neither is given. */
    static <T> Stream<T> page(
        final Params params, final String fromId, final Stream<T> rows, final ToLongFunction<T> id,
        final ToLongFunction<T> timeNs) {
        final boolean hasStart = params.has(fromId) || params.has("startTime");
        final long startNs = params.firstNs("startTime");
        final long endNs = params.lastNs("endTime");
        final long firstId = params.whole(fromId, 0);
        final int limit = params.limit(ROWS, ROWS_MAX);
        final Stream<T> within = rows.filter(row -> id.applyAsLong(row) >= firstId
            && timeNs.applyAsLong(row) >= startNs && timeNs.applyAsLong(row) <= endNs);
        return hasStart ? within.limit(limit) : last(within.toList(), limit);
    }

    private static <T> Stream<T> last(final List<T> rows, final int count) {
        return rows.subList(Math.max(0, rows.size() - count), rows.size()).stream();
    }

    JsonElement klines(final Params params) {
        final Symbol symbol = params.symbol(exchange);
        final String interval = params.text("interval");
        if (!INTERVAL.matcher(interval).matches()) {
            throw Params.malformed("interval", "does not match " + INTERVAL);
        }
        final char unit = interval.charAt(interval.length() - 1);
        final long lengthMs = Long.parseLong(interval.substring(0, interval.length() - 1))
            * new long[] {1_000, Candles.MINUTE, Candles.HOUR, Candles.DAY, 7 * Candles.DAY, Candles.DAY}[
                "smhdwM".indexOf(unit)];
        final UnaryOperator<Long> begin = timeMs -> unit == 'M' ? month(timeMs, 0)
            : timeMs - Math.floorMod(timeMs - (unit == 'w' ? MONDAY_MS : 0), lengthMs);
        return Json.array(page(params, "fromId", exchange.market(symbol).candles().of(lengthMs, begin).stream(),
            Candles.Candle::openMs, candle -> TimeUnit.MILLISECONDS.toNanos(candle.openMs()))
            .map(candle -> Json.array(Json.timeMs(candle.openMs()),
            symbol.price().of(candle.open()), symbol.price().of(candle.high()), symbol.price().of(candle.low()),
            symbol.price().of(candle.close()), candle.volume(),
            Json.time(TimeUnit.MILLISECONDS.toNanos(
                unit == 'M' ? month(candle.openMs(), 1) : candle.openMs() + lengthMs) - 1), candle.notional(),
            candle.trades(), candle.boughtVolume(), candle.boughtNotional(), "0")));
    }

    private static long month(final long timeMs, final int later) {
        return LocalDate.ofEpochDay(timeMs / Candles.DAY).withDayOfMonth(1).plusMonths(later)
            .toEpochDay() * Candles.DAY;
    }

    /** Returns one object if the request names a single symbol, and otherwise a list. */
    JsonElement each(final Params params, final Function<Symbol, JsonObject> ticker) {
        return params.has("symbol") ? ticker.apply(params.symbol(exchange))
            : Json.array(symbols(params).stream().map(ticker));
    }

    JsonObject best(final Symbol symbol) {
        return best(exchange, symbol, Json.object("symbol", symbol.pair()), "bidPrice", "bidQty", "askPrice", "askQty");
    }

    /** Adds price and quantity of the best bid, then of the best offer, under four names; 0 where there is none. */
    static JsonObject best(
        final ExchangeView exchange, final Symbol symbol, final JsonObject to, final String... names) {
        int next = 0;
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            final Map.Entry<Long, Market.Level> best = exchange.market(symbol).side(side).firstEntry();
            Json.with(to, names[next++], symbol.price().of(best == null ? 0 : best.getKey()),
                names[next++], symbol.quantity().of(best == null ? 0 : best.getValue().quantity()));
        }
        return to;
    }

    JsonObject price(final Symbol symbol) {
        final Market.Trade last = exchange.market(symbol).trades().peekLast();
        return Json.object("symbol", symbol.pair(), "price", symbol.price().of(last == null ? 0 : last.price()));
    }

    JsonObject day(final Symbol symbol) {
        final long nowMs = System.currentTimeMillis();
        final long openMs = nowMs - Candles.DAY;
        final BigDecimal none = BigDecimal.ZERO;
        final Candles.Candle day = exchange.market(symbol).candles().of(Candles.MINUTE, begin -> begin).stream()
            .filter(minute -> minute.openMs() >= openMs).reduce((early, late) -> early.and(late, openMs))
            .orElse(new Candles.Candle(openMs, 0, 0, 0, 0, none, none, 0, none, none));
        final Decimals price = symbol.price();
        return Json.with(best(symbol), "priceChange", price.of(day.close()).subtract(price.of(day.open())),
            "openPrice", price.of(day.open()), "highPrice", price.of(day.high()), "lowPrice", price.of(day.low()),
            "lastPrice", price.of(day.close()), "volume", day.volume(), "quoteVolume", day.notional(),
            "openTime", Json.timeMs(openMs), "closeTime", Json.timeMs(nowMs), "count", day.trades());
    }
}
