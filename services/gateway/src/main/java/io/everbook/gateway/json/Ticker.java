package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.engine.ListingDetails;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Candles.Candle;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;

/**
 * The statistics of a symbol from a whole minute until now, as responses and stream events show them. Without a trade
 * in that window, all prices are the last price. It is valid until the next record.
 */
final class Ticker {
    static final int AVERAGE_MINUTES = 5;

    private static final int AVERAGE_PLACES = 8;
    private static final int PERCENT_PLACES = 3;

    private final ExchangeView exchange;
    private final Symbol symbol;
    private final Market market;
    private final Candle sum;

    /** The sets of fields. Each includes the previous one. */
    enum Detail {
        MINI, FULL, WITH_BOOK
    }

    /** Differs whenever a ticker's values do, and is much cheaper to get. */
    record Version(Candle firstMinute, Market.Trade lastTrade, long seeds, long bookChangedAt) {
        static Version of(final Market market, final long openMs, final Detail detail) {
            return new Version(market.candles().minuteFrom(openMs), market.trades().peekLast(), market.seeds(),
                detail == Detail.WITH_BOOK ? market.changedAt() : 0);
        }
    }

    Ticker(final ExchangeView exchange, final Symbol symbol, final long openMs) {
        this.exchange = exchange;
        this.symbol = symbol;
        market = exchange.market(symbol);
        sum = Objects.requireNonNullElseGet(market.candles().since(openMs), () -> {
            final long last = lastPrice(exchange, symbol);
            final BigDecimal none = BigDecimal.ZERO;
            return new Candle(openMs, last, last, last, last, none, none, 0, none, none, 0, 0);
        });
    }

    /** Returns the start of a rolling window, which is rounded down to a minute. */
    static long openMs(final long nowMs, final long windowMs) {
        return nowMs - nowMs % Candles.MINUTE - windowMs;
    }

    /** Returns 0 before the first trade. The engine knows the price even if the trade's record has been deleted. */
    static long lastPrice(final ExchangeView exchange, final Symbol symbol) {
        final ListingDetails details = exchange.view().listingDetails(symbol.id());
        return details == null || details.lastPrice() == VenueView.NO_PRICE ? 0 : details.lastPrice();
    }

    static long tradeId(final long id) {
        return id == 0 ? -1 : id;
    }

    JsonObject response(final Detail detail, final Timestamp closeTime) {
        final JsonObject json = Json.object("symbol", symbol.pair());
        if (detail != Detail.MINI) {
            Json.with(json, "priceChange", change(), "priceChangePercent", percent(), "weightedAvgPrice", average());
        }
        if (detail == Detail.WITH_BOOK) {
            Json.with(json, "prevClosePrice", previousClose(), "lastQty", lastQuantity());
            MarketApi.best(exchange, symbol, json, "bidPrice", "bidQty", "askPrice", "askQty");
        }
        return Json.with(json, "openPrice", price(sum.open()), "highPrice", price(sum.high()),
            "lowPrice", price(sum.low()), "lastPrice", price(sum.close()), "volume", sum.volume(),
            "quoteVolume", sum.notional(), "openTime", Json.timeMs(sum.openMs()), "closeTime", closeTime,
            "firstId", tradeId(sum.firstId()), "lastId", tradeId(sum.lastId()), "count", sum.trades());
    }

    JsonObject event(final String type, final Detail detail, final Timestamp now) {
        final JsonObject json = Json.object("e", type, "E", now, "s", symbol.pair(), "c", price(sum.close()),
            "o", price(sum.open()), "h", price(sum.high()), "l", price(sum.low()), "v", sum.volume(),
            "q", sum.notional());
        if (detail != Detail.MINI) {
            Json.with(json, "p", change(), "P", percent(), "w", average(), "O", Json.timeMs(sum.openMs()), "C", now,
                "F", tradeId(sum.firstId()), "L", tradeId(sum.lastId()), "n", sum.trades());
        }
        if (detail == Detail.WITH_BOOK) {
            Json.with(json, "x", previousClose(), "Q", lastQuantity());
            MarketApi.best(exchange, symbol, json, "b", "B", "a", "A");
        }
        return json;
    }

    JsonObject averageResponse() {
        return Json.object("mins", AVERAGE_MINUTES, "price", average(), "closeTime", lastTime());
    }

    JsonObject averageEvent(final Timestamp now) {
        return Json.object("e", "avgPrice", "E", now, "s", symbol.pair(), "i", AVERAGE_MINUTES + "m", "w", average(),
            "T", lastTime());
    }

    private BigDecimal price(final long units) {
        return symbol.price().of(units);
    }

    private BigDecimal change() {
        return price(sum.close()).subtract(price(sum.open()));
    }

    private BigDecimal percent() {
        return sum.open() == 0 ? BigDecimal.valueOf(0, PERCENT_PLACES)
            : change().movePointRight(2).divide(price(sum.open()).abs(), PERCENT_PLACES, RoundingMode.HALF_UP);
    }

    private BigDecimal average() {
        final int places = Math.max(AVERAGE_PLACES, symbol.price().places());
        return sum.trades() == 0 ? price(sum.close()).setScale(places)
            : sum.notional().divide(sum.volume(), places, RoundingMode.HALF_UP);
    }

    private BigDecimal previousClose() {
        final Candle before = sum.trades() == 0 ? sum : market.candles().minuteBefore(sum.openMs());
        return price(before == null ? 0 : before.close());
    }

    private BigDecimal lastQuantity() {
        return symbol.quantity().of(market.trades().isEmpty() ? 0 : market.trades().getLast().quantity());
    }

    private Timestamp lastTime() {
        return Json.time(market.trades().isEmpty() ? 0 : market.trades().getLast().timeNs());
    }
}
