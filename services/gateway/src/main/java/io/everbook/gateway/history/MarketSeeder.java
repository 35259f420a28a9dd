package io.everbook.gateway.history;

import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Restores the tickers of a gateway that has not read the whole journal, one instrument at a time. It runs on the
 * gateway's thread.
 */
public final class MarketSeeder {
    private static final int MINUTES = 7 * 24 * 60 + 2;
    private static final int TRADES = 1_000;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);

    private final Deque<Symbol> pending = new ArrayDeque<>();
    private final List<Symbol> postponed = new ArrayList<>();
    private final ExchangeView exchange;
    private final HistoryQueries queries;
    private boolean isStarted;
    private boolean isReading;
    private long retryNs;
    private Seed seed;

    private record Seed(Symbol symbol, long sequence, List<Candles.Candle> minutes, List<Market.Trade> trades) {
    }

    /** Creates a seeder, which does nothing without a database. */
    public MarketSeeder(final ExchangeView exchange, final HistoryQueries queries) {
        this.exchange = exchange;
        this.queries = queries;
    }

    /** Called periodically while the gateway is ready. */
    public void tick(final long nowNs) {
        if (!isStarted && queries.hasDatabase() && !exchange.knowsAll()) {
            pending.addAll(exchange.symbols().all());
        }
        isStarted = true;
        if (!postponed.isEmpty() && nowNs - retryNs >= 0) {
            pending.addAll(postponed);
            postponed.clear();
        }
        advance();
    }

    /** A seed waits while the database is ahead, or its newest trades would be counted twice. */
    private void advance() {
        if (seed != null && seed.sequence() <= exchange.sequence()) {
            if (!seed.trades().isEmpty()
                && !exchange.market(seed.symbol()).seed(seed.symbol(), seed.minutes(), seed.trades())) {
                postpone(seed.symbol());
            }
            seed = null;
        }
        if (seed == null && !isReading && !pending.isEmpty()) {
            read(pending.removeFirst());
        }
    }

    private void read(final Symbol symbol) {
        isReading = true;
        queries.read(new HistoryQueries.Caller(HistoryQueries.Audience.PUBLIC, this),
            reader -> new Seed(symbol, reader.sequence(),
                reader.candles(symbol, Interval.of("1m", 0), Page.latest(MINUTES)),
                reader.trades(symbol, Page.latest(TRADES))),
            result -> {
                isReading = false;
                seed = result;
                advance();
            }, failure -> {
                isReading = false;
                postpone(symbol);
            });
    }

    private void postpone(final Symbol symbol) {
        postponed.add(symbol);
        retryNs = System.nanoTime() + RETRY_NS;
    }
}
