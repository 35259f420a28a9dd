package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Symbol;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Handles the requests for tickers and the average price. It is used only by the gateway's thread. */
final class TickerApi {
    private static final int SYMBOLS_MAX = 100;

    private final SymbolCache fullDays = new SymbolCache();
    private final SymbolCache miniDays = new SymbolCache();
    private final SymbolCache books = new SymbolCache();
    private final ExchangeView exchange;
    private final LongSupplier clockMs;

    TickerApi(final ExchangeView exchange, final LongSupplier clockMs) {
        this.exchange = exchange;
        this.clockMs = clockMs;
    }

    JsonElement book(final Params params) {
        return each(params, symbol -> books.get(symbol, exchange.market(symbol).changedAt(), () -> MarketApi.best(
            exchange, symbol, Json.object("symbol", symbol.pair()), "bidPrice", "bidQty", "askPrice", "askQty")));
    }

    JsonElement price(final Params params) {
        return each(params, symbol ->
            Json.object("symbol", symbol.pair(), "price", symbol.price().of(Ticker.lastPrice(exchange, symbol))));
    }

    JsonElement average(final Params params) {
        return new Ticker(exchange, params.symbol(exchange),
            Ticker.openMs(clockMs.getAsLong(), Ticker.AVERAGE_MINUTES * Candles.MINUTE)).averageResponse();
    }

    /** The values are always current. The closeTime of an unchanged ticker advances once a second. */
    JsonElement day(final Params params) {
        final Ticker.Detail detail = detail(params, Ticker.Detail.WITH_BOOK);
        final SymbolCache cache = detail == Ticker.Detail.MINI ? miniDays : fullDays;
        final long nowMs = clockMs.getAsLong();
        final long openMs = Ticker.openMs(nowMs, Candles.DAY);
        return each(params, symbol -> cache.get(symbol,
            List.of(nowMs / Candles.SECOND, Ticker.Version.of(exchange.market(symbol), openMs, detail)),
            () -> new Ticker(exchange, symbol, openMs).response(detail, Json.timeMs(nowMs))));
    }

    JsonElement rolling(final Params params) {
        final long nowMs = clockMs.getAsLong();
        return window(params, Ticker.openMs(nowMs, MarketParams.windowMs(params)), Json.timeMs(nowMs));
    }

    JsonElement tradingDay(final Params params) {
        final Interval day = Interval.of("1d", MarketParams.offsetMs(params));
        final long nowMs = clockMs.getAsLong();
        return window(params, day.open(nowMs), MarketApi.closeTime(day, nowMs));
    }

    private JsonElement window(final Params params, final long openMs, final Timestamp closeTime) {
        final int count = MarketParams.count(params);
        ApiError.MISSING.unless(count > 0, "Mandatory parameter 'symbol' or 'symbols' was not sent.");
        if (count > SYMBOLS_MAX) {
            throw Params.malformed("symbols", "has " + count + " symbols, but may have at most " + SYMBOLS_MAX);
        }
        final Ticker.Detail detail = detail(params, Ticker.Detail.FULL);
        return each(params, symbol -> new Ticker(exchange, symbol, openMs).response(detail, closeTime));
    }

    private static Ticker.Detail detail(final Params params, final Ticker.Detail full) {
        return "FULL".equals(params.word("type", "FULL", "MINI")) ? full : Ticker.Detail.MINI;
    }

    /** Returns one object if the request names a single symbol, and otherwise a list. */
    private JsonElement each(final Params params, final Function<Symbol, JsonElement> ticker) {
        return params.has("symbol") ? ticker.apply(MarketParams.symbol(params, exchange))
            : Json.array(MarketParams.symbols(params, exchange).stream().map(ticker));
    }
}
