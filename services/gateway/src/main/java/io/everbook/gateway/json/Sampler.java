package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Candles.Candle;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.FundingRates;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.MarketStatus;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Produces the events of a stream that reports one symbol's changes once a second. It is used only by the gateway's
 * thread.
 */
abstract class Sampler {
    /** How long after its end a candle waits for trades that are still on their way from the exchange. */
    static final long CLOSE_DELAY_MS = 250;

    private Object published;

    /** Returns null if streams of this kind are not sampled. */
    static Sampler of(final String kind, final long nowMs) {
        if (kind.startsWith(StreamName.KLINE)) {
            return new Klines(Interval.of(kind.substring(StreamName.KLINE.length()).replace(StreamName.UTC_8, ""),
                kind.endsWith(StreamName.UTC_8) ? 8 * Candles.HOUR : 0), nowMs);
        }
        return switch (kind) {
            case "miniTicker" -> ticker("24hrMiniTicker", Candles.DAY, Ticker.Detail.MINI);
            case "ticker" -> ticker("24hrTicker", Candles.DAY, Ticker.Detail.WITH_BOOK);
            case "ticker_1h" -> ticker("1hTicker", Candles.HOUR, Ticker.Detail.FULL);
            case "ticker_4h" -> ticker("4hTicker", 4 * Candles.HOUR, Ticker.Detail.FULL);
            case "ticker_1d" -> ticker("1dTicker", Candles.DAY, Ticker.Detail.FULL);
            case "avgPrice" ->
                new Window(Ticker.AVERAGE_MINUTES * Candles.MINUTE, Ticker.Detail.MINI, Ticker::averageEvent);
            case "referencePrice" -> new ReferencePrice();
            case StreamName.MARK_PRICE -> new MarkPrice();
            case StreamName.ALL_BOOK_TICKERS -> new BookTicker();
            default -> null;
        };
    }

    private static Sampler ticker(final String type, final long windowMs, final Ticker.Detail detail) {
        return new Window(windowMs, detail, (ticker, now) -> ticker.event(type, detail, now));
    }

    abstract void sample(ExchangeView exchange, Symbol symbol, long nowMs, Consumer<JsonElement> events);

    /** Makes the next sample report the current value even if it has not changed. */
    void repeat() {
        published = null;
    }

    final boolean changeTo(final Object version) {
        final boolean isNew = !version.equals(published);
        published = version;
        return isNew;
    }

    private static final class Window extends Sampler {
        private final long windowMs;
        private final Ticker.Detail detail;
        private final BiFunction<Ticker, Timestamp, JsonElement> event;

        private Window(
            final long windowMs, final Ticker.Detail detail, final BiFunction<Ticker, Timestamp, JsonElement> event) {
            this.windowMs = windowMs;
            this.detail = detail;
            this.event = event;
        }

        @Override
        void sample(
            final ExchangeView exchange, final Symbol symbol, final long nowMs, final Consumer<JsonElement> events) {
            final long openMs = Ticker.openMs(nowMs, windowMs);
            if (changeTo(Ticker.Version.of(exchange.market(symbol), openMs, detail))) {
                events.accept(event.apply(new Ticker(exchange, symbol, openMs), Json.timeMs(nowMs)));
            }
        }
    }

    private static final class ReferencePrice extends Sampler {
        @Override
        void sample(
            final ExchangeView exchange, final Symbol symbol, final long nowMs, final Consumer<JsonElement> events) {
            final BigDecimal price = ExchangeInfoApi.referencePrice(exchange, symbol);
            if (changeTo(Optional.ofNullable(price))) {
                events.accept(
                    Json.object("e", "referencePrice", "s", symbol.pair(), "r", price, "t", Json.timeMs(nowMs)));
            }
        }
    }

    private static final class BookTicker extends Sampler {
        @Override
        void sample(
            final ExchangeView exchange, final Symbol symbol, final long nowMs, final Consumer<JsonElement> events) {
            final JsonObject best = MarketEvents.best(exchange, symbol);
            if (changeTo(best)) {
                events.accept(MarketEvents.bookTicker(exchange, symbol, best));
            }
        }
    }

    /** Also reports a price that has not changed, but nothing before the first price. */
    private static final class MarkPrice extends Sampler {
        @Override
        void sample(
            final ExchangeView exchange, final Symbol symbol, final long nowMs, final Consumer<JsonElement> events) {
            final MarketStatus market =
                exchange.isPerpetual(symbol.id()) ? exchange.perpetuals().market(symbol.id()) : null;
            if (market != null && market.mark() != 0) {
                final Decimals price = symbol.price();
                events.accept(Json.object("e", "markPriceUpdate", "E", Json.timeMs(nowMs), "s", symbol.pair(),
                    "p", price.of(market.mark()), "i", price.of(market.index()),
                    "P", price.of(market.settlementPrice() == 0 ? market.index() : market.settlementPrice()),
                    "r", FundingRates.perInterval(market.runningRate(), market.settings()),
                    "T", Json.timeMs(market.nextFundingMs()), "priced", market.priced()));
            }
        }
    }

    /**
     * Reports every candle as closed before the next one. A late trade changes its own candle and the flat ones after
     * it, so they are all reported again.
     */
    private static final class Klines extends Sampler {
        /** Bounds the events after a jump of the clock. */
        private static final int PERIODS_MAX = 1_000;

        private final Interval interval;
        private final long firstMs;
        private long currentMs;
        /** The last reported candle that has trades, or null. */
        private Candle traded;

        private Klines(final Interval interval, final long nowMs) {
            this.interval = interval;
            firstMs = interval.open(nowMs);
            currentMs = firstMs;
        }

        @Override
        void sample(
            final ExchangeView exchange, final Symbol symbol, final long nowMs, final Consumer<JsonElement> events) {
            final Candles candles = exchange.market(symbol).candles();
            long fromMs = currentMs;
            currentMs = interval.open(nowMs - CLOSE_DELAY_MS);
            for (final Candle candle : candles.page(
                interval, traded == null ? firstMs : traded.openMs(), Long.MAX_VALUE, Integer.MAX_VALUE, true)) {
                fromMs = candle.equals(traded) ? fromMs : Math.min(fromMs, candle.openMs());
                currentMs = Math.max(currentMs, candle.openMs());
                traded = candle;
            }
            fromMs = Math.max(fromMs, interval.open(currentMs - PERIODS_MAX * interval.lengthMs()));
            for (long openMs = fromMs; openMs <= currentMs; openMs = interval.next(openMs)) {
                for (final Candle last : candles.page(interval, 0, openMs, 1, false)) {
                    final Candle candle = last.openMs() == openMs ? last : Candle.flat(openMs, last.close(), symbol);
                    if (changeTo(List.of(candle, openMs < currentMs))) {
                        events.accept(Json.object(
                            "e", "kline", "E", Json.timeMs(nowMs), "s", symbol.pair(), "k", kline(symbol, candle)));
                    }
                }
            }
        }

        private JsonObject kline(final Symbol symbol, final Candle candle) {
            final Decimals price = symbol.price();
            final long openMs = candle.openMs();
            return Json.object("t", Json.timeMs(openMs), "T", MarketApi.closeTime(interval, openMs), "s", symbol.pair(),
                "i", interval.name(), "f", Ticker.tradeId(candle.firstId()), "L", Ticker.tradeId(candle.lastId()),
                "o", price.of(candle.open()), "c", price.of(candle.close()), "h", price.of(candle.high()),
                "l", price.of(candle.low()), "v", candle.volume(), "n", candle.trades(), "x", openMs < currentMs,
                "q", candle.notional(), "V", candle.boughtVolume(), "Q", candle.boughtNotional(), "B", "0");
        }
    }
}
