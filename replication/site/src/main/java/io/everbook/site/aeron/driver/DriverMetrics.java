package io.everbook.site.aeron.driver;

import io.aeron.AeronCounters;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.CounterIds;
import io.everbook.site.state.JvmMetrics;
import org.agrona.concurrent.status.CountersManager;

import java.util.concurrent.TimeUnit;

/**
 * Adds counters of the media driver and the archive to {@link StatusMetrics}: NAKs, retransmissions, short sends,
 * invalid packets and the archive's longest duty cycle. Stateless.
 */
public final class DriverMetrics {
    private DriverMetrics() {
    }

    /** Registers the metrics, which can be read while the driver runs. */
    public static void add(final StatusMetrics metrics, final MediaDriver driver) {
        JvmMetrics.add(metrics);
        add(metrics, "naksSent", driver, SystemCounterDescriptor.NAK_MESSAGES_SENT);
        add(metrics, "naksReceived", driver, SystemCounterDescriptor.NAK_MESSAGES_RECEIVED);
        add(metrics, "resentBytes", driver, SystemCounterDescriptor.RETRANSMITTED_BYTES);
        add(metrics, "shortSends", driver, SystemCounterDescriptor.SHORT_SENDS);
        add(metrics, "packetsRefused", driver, SystemCounterDescriptor.INVALID_PACKETS);
        final CountersManager counters = driver.context().countersManager();
        metrics.add("archiveLongestTurnUs", () -> TimeUnit.NANOSECONDS.toMicros(
            largest(counters, AeronCounters.ARCHIVE_MAX_CYCLE_TIME_TYPE_ID)));
    }

    private static void add(
        final StatusMetrics metrics, final String name, final MediaDriver driver,
        final SystemCounterDescriptor counter) {
        metrics.add(name, driver.context().systemCounters().get(counter)::get);
    }

    private static long largest(final CountersManager counters, final int type) {
        return CounterIds.ofType(counters, type).mapToLong(counters::getCounterValue).max().orElse(0);
    }
}
