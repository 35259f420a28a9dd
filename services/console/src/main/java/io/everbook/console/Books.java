package io.everbook.console;

import io.everbook.feed.ReceiverState;
import io.everbook.feed.ReceiverTimes;
import io.everbook.protocol.FeedChannel;
import io.everbook.publish.MarketDataSubscriber;
import io.everbook.publish.SubscriberConfig;
import io.everbook.site.SiteConfig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Subscribes to the market data of a local site on its own thread, but only while the page is being viewed. */
final class Books implements AutoCloseable {
    private static final long WANTED_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Thread thread = new Thread(this::run, "console-books");
    private final MarketView view = new MarketView();
    private final List<SiteConfig> sites;
    private final Supplier<ClusterView> cluster;
    private volatile long wantedUntilNs = System.nanoTime();
    private volatile String missing = "Connecting to market data.";
    private volatile boolean isClosed;

    Books(final List<SiteConfig> sites, final Supplier<ClusterView> cluster) {
        this.sites = List.copyOf(sites);
        this.cluster = cluster;
        thread.setDaemon(true);
        thread.start();
    }

    /** Describes the requested instrument, or the first instrument if the requested one does not exist. */
    Map<String, Object> describe(final String instrument) {
        wantedUntilNs = System.nanoTime() + WANTED_NS;
        synchronized (view) {
            return missing.isEmpty() ? view.describe(instrument) : Map.of("missing", missing);
        }
    }

    private void run() {
        while (!isClosed) {
            if (isWanted()) {
                sites.stream().filter(this::publishes).findFirst().ifPresentOrElse(this::follow, () -> missing =
                    "No ready site on this host publishes market data. Add market-data to the setting 'readers'.");
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    private void follow(final SiteConfig site) {
        final long started = startedMs(site);
        try (MarketDataSubscriber feed = new MarketDataSubscriber(SubscriberConfig.ipc(driver(site)),
            site.engine().partition(), FeedChannel.LEVELS, ReceiverTimes.DEFAULT, view)) {
            while (!isClosed && isWanted() && startedMs(site) == started) {
                if (poll(feed) == 0) {
                    LockSupport.parkNanos(REST_NS);
                }
            }
            missing = "Connecting to market data.";
        } catch (final RuntimeException ex) {
            missing = "Cannot subscribe to the market data of " + site.name() + ": " + ex.getMessage();
        }
    }

    private int poll(final MarketDataSubscriber feed) {
        synchronized (view) {
            final int work = feed.poll();
            missing = feed.receiver().state() == ReceiverState.FOLLOWING ? "" : "Connecting to market data.";
            return work;
        }
    }

    private boolean publishes(final SiteConfig site) {
        return cluster.get().notReady(site.self()).isEmpty() && Files.isDirectory(Path.of(driver(site)));
    }

    /** Returns the site's start time, which changes when the site stops or restarts. */
    private long startedMs(final SiteConfig site) {
        return cluster.get().of(site.self()).map(status -> ClusterView.figure(status, "startedMs")).orElse(-1L);
    }

    private static String driver(final SiteConfig site) {
        return site.readers().aeronDirectory(site);
    }

    private boolean isWanted() {
        return System.nanoTime() - wantedUntilNs < 0;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
