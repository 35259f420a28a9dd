package io.everbook.console;

import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteSurvey;
import org.agrona.CloseHelper;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Polls the status of all sites on its own thread, and publishes the latest view and the history to other threads. */
final class StatusPoller implements AutoCloseable {
    private static final Log LOGGER = Log.of(Console.class);
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Thread thread = new Thread(this::run, "console-watch");
    private final History history = new History();
    private final SiteConfig config;
    private final String host;
    private SiteSurvey survey;
    private boolean isFailing;
    private volatile ClusterView cluster;
    private volatile boolean isClosed;

    StatusPoller(final SiteConfig config, final String host) {
        this.config = config;
        this.host = host;
        cluster = new ClusterView(config, Map.of());
        survey = new SiteSurvey(config, host);
        thread.setDaemon(true);
        thread.start();
    }

    ClusterView cluster() {
        return cluster;
    }

    History history() {
        return history;
    }

    private void run() {
        while (!isClosed) {
            try {
                poll();
            } catch (final RuntimeException ex) {
                if (!isFailing) {
                    isFailing = true;
                    LOGGER.log(System.Logger.Level.WARNING, "polling the sites failed and will be retried", ex);
                }
                cluster = new ClusterView(config, Map.of());
                CloseHelper.quietClose(survey);
                survey = null;
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        CloseHelper.quietClose(survey);
    }

    private void poll() {
        if (survey == null) {
            survey = new SiteSurvey(config, host);
        }
        if (survey.poll() == 0) {
            if (isFailing) {
                isFailing = false;
                LOGGER.info("polling the sites works again");
            }
            cluster = new ClusterView(config, survey.statuses());
            history.add(cluster, System.currentTimeMillis());
            LockSupport.parkNanos(REST_NS);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
