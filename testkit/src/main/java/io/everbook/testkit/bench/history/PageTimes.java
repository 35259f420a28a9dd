package io.everbook.testkit.bench.history;

import io.everbook.api.EverbookException;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory.Holder;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.query.JdbcProvider;
import io.everbook.testing.Postgres;
import io.everbook.testkit.bench.support.Timed;

import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Times full pages through the gateway's reader, alternating between two servers with tables of different sizes. */
final class PageTimes {
    /** The larger database has this many times the rows. */
    static final int GROWTH = 10;

    private static final int LARGE_PARTITIONS = 40;
    private static final int PAGE = 500;
    private static final int WARM_UP = 100;
    private static final int SAMPLES = 301;
    private static final double NS_PER_MS = 1e6;
    private static final Symbol SYMBOL =
        new Symbol(1, "BTC/USDT", "BTC", "USDT", new Decimals(2), new Decimals(8), new Decimals(8), new Decimals(6));

    private final SplittableRandom random = new SplittableRandom(1);
    private final int rows;
    private final int limit;

    private enum Query { FILLS_BY_ID, FILLS_BY_TIME, LATEST_FILLS, ORDERS_BY_ID, ORDERS_BY_TIME, TRADES_BY_ID }

    /** The median times of one kind of page. */
    record Result(String page, int limit, double smallMs, double largeMs, double ratio) {
    }

    /** Takes the number of rows in the larger tables. */
    PageTimes(final int rows) {
        this.rows = rows;
        limit = Math.min(PAGE, rows / GROWTH / FilledDatabase.CUSTOMERS / 4);
    }

    List<Result> measure(final PrintWriter live) throws SQLException {
        try (Postgres smallServer = Postgres.start(); Postgres largeServer = Postgres.start();
            HistoryReader small = filled(smallServer, rows / GROWTH, live);
            HistoryReader large = filled(largeServer, rows, live)) {
            live.printf("reading pages%n").flush();
            final long[][] smallNs = new long[Query.values().length][WARM_UP + SAMPLES];
            final long[][] largeNs = new long[Query.values().length][WARM_UP + SAMPLES];
            for (int i = 0; i < WARM_UP + SAMPLES; i++) {
                for (final Query query : Query.values()) {
                    smallNs[query.ordinal()][i] = time(small, rows / GROWTH, query);
                    largeNs[query.ordinal()][i] = time(large, rows, query);
                }
            }
            return Stream.of(Query.values()).map(query -> {
                final double smallMs = medianMs(smallNs[query.ordinal()]);
                final double largeMs = medianMs(largeNs[query.ordinal()]);
                return new Result(query.name().toLowerCase(Locale.ROOT).replace('_', ' '), limit,
                    Timed.rounded(smallMs), Timed.rounded(largeMs), Timed.rounded(largeMs / smallMs));
            }).toList();
        }
    }

    private HistoryReader filled(final Postgres server, final int size, final PrintWriter live)
        throws SQLException {
        live.printf(Locale.ROOT, "filling tables with %,d rows%n", size).flush();
        FilledDatabase.fill(server.url(), size, rows / LARGE_PARTITIONS / 2 * 2);
        return new JdbcProvider().readers(server.url(), null, null).get();
    }

    /** Reads a page of a random customer from a random place, in one transaction as a gateway does. */
    private long time(final HistoryReader reader, final int size, final Query query) {
        final long order = random.nextLong(1, size - (long) limit * FilledDatabase.CUSTOMERS);
        final int customer = 1 + (int) (order % FilledDatabase.CUSTOMERS);
        final Holder holder = new Holder(customer, customer);
        final Page byTime = page(Page.NONE, FilledDatabase.START_NS + order * FilledDatabase.ORDER_INTERVAL_NS);
        final long startNs = System.nanoTime();
        final boolean isCurrent = reader.begin(size, 0, startNs + TimeUnit.MINUTES.toNanos(1));
        final List<?> found = switch (query) {
            case FILLS_BY_ID -> reader.fills(customer, holder, SYMBOL, 0, page(order / 2, Page.NONE));
            case FILLS_BY_TIME -> reader.fills(customer, holder, SYMBOL, 0, byTime);
            case LATEST_FILLS -> reader.fills(customer, holder, SYMBOL, 0, page(Page.NONE, Page.NONE));
            case ORDERS_BY_ID -> reader.orders(customer, holder, SYMBOL, OrderFilter.ALL, page(order, Page.NONE));
            case ORDERS_BY_TIME -> reader.orders(customer, holder, SYMBOL, OrderFilter.ALL, byTime);
            case TRADES_BY_ID -> reader.trades(SYMBOL, page(order / 2, Page.NONE));
        };
        reader.end();
        if (!isCurrent || found.size() != limit) {
            throw new EverbookException(isCurrent ? query + " returned " + found.size() + " rows; expected " + limit
                : "the reader did not find the database's position");
        }
        return System.nanoTime() - startNs;
    }

    private Page page(final long fromId, final long startNs) {
        return new Page(fromId, startNs, Long.MAX_VALUE, limit, 0);
    }

    private static double medianMs(final long[] timesNs) {
        return LongStream.of(timesNs).skip(WARM_UP).sorted().toArray()[SAMPLES / 2] / NS_PER_MS;
    }
}
