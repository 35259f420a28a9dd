package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.gateway.history.HistoryQueries;
import io.everbook.gateway.history.HistoryReader;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.ServiceLoader;

/**
 * How a gateway reads the history database. The library {@code everbook-history} must be on the class path. A setter
 * throws an {@link EverbookException} if its value is invalid. This class is not thread safe.
 */
public final class HistorySettings {
    static final int DEFAULT_THREADS = 2;
    static final int DEFAULT_TIMEOUT_MS = 5_000;
    private static final int THREADS_MAX = 64;
    private static final int TIMEOUT_MAX_MS = 60_000;

    boolean startsAtSnapshot;

    private final String url;
    private String user;
    private String password;
    private int threads = DEFAULT_THREADS;
    private int timeoutMs = DEFAULT_TIMEOUT_MS;
    private long sinceNs;

    /**
     * Creates default settings for a database.
     *
     * @param url the JDBC URL of a PostgreSQL or SQLite database.
     */
    public HistorySettings(final String url) {
        this.url = Objects.requireNonNull(url);
    }

    /**
     * Sets the database user, who needs only the right to read.
     *
     * @param user the user's name.
     * @return this.
     */
    public HistorySettings user(final String user) {
        this.user = user;
        return this;
    }

    /**
     * Sets the user's password.
     *
     * @param password the password.
     * @return this.
     */
    public HistorySettings password(final String password) {
        this.password = password;
        return this;
    }

    /**
     * Sets the number of threads for signed queries. Public queries have as many more, and each has one connection.
     *
     * @param threads from 1 to 64; the default is 2.
     * @return this.
     */
    public HistorySettings threads(final int threads) {
        GatewayConfig.require(threads > 0 && threads <= THREADS_MAX,
            "history.threads=" + threads + " must be from 1 to " + THREADS_MAX);
        this.threads = threads;
        return this;
    }

    /**
     * Sets how long a query may take, including the wait for a thread and for the database to catch up.
     *
     * @param timeoutMs from 1 to 60,000; the default is 5,000.
     * @return this.
     */
    public HistorySettings timeoutMs(final int timeoutMs) {
        GatewayConfig.require(timeoutMs > 0 && timeoutMs <= TIMEOUT_MAX_MS,
            "history.timeoutMs=" + timeoutMs + " must be from 1 to " + TIMEOUT_MAX_MS);
        this.timeoutMs = timeoutMs;
        return this;
    }

    /**
     * Declares when the exchange's published history begins. A request without a start time then succeeds although the
     * database lacks earlier records.
     *
     * @param since the time from which the database is complete.
     * @return this.
     */
    public HistorySettings since(final Instant since) {
        GatewayConfig.require(!since.isBefore(Instant.EPOCH) && !since.isAfter(Instant.now()),
            "history.since=" + since + " must be from 1970 to the present");
        sinceNs = Duration.between(Instant.EPOCH, since).toNanos();
        return this;
    }

    /**
     * Sets whether a gateway without any checkpoint skips the records before the newest snapshot. It then starts
     * quickly, but knows as little of older FIX sessions and open orders as if those records had been deleted.
     *
     * @param isEnabled true to skip them; the default is false.
     * @return this.
     */
    public HistorySettings startAtSnapshot(final boolean isEnabled) {
        startsAtSnapshot = isEnabled;
        return this;
    }

    HistoryQueries.Database database() {
        final HistoryReader.Provider provider = ServiceLoader.load(HistoryReader.Provider.class).findFirst()
            .orElse(null);
        GatewayConfig.require(provider != null, "history.url needs the library everbook-history on the class path");
        return new HistoryQueries.Database(provider.readers(url, user, password), threads, timeoutMs, sinceNs);
    }
}
