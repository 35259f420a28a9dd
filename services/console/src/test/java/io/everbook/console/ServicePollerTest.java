package io.everbook.console;

import io.everbook.testing.Suite;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class ServicePollerTest {
    @Test
    void shouldFollowAGatewayUntilItFails() {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        final PrometheusRegistry registry = new PrometheusRegistry();
        final AtomicBoolean isReady = new AtomicBoolean(true);
        final MetricFamily metrics = new MetricFamily(registry);
        metrics.add("gateway_ready", "Ready.", to -> to.add(isReady.get() ? 1 : 0));
        metrics.add("gateway_connections", "Connections.", to -> to.add(12));
        metrics.add("gateway_records_total", "Sequence.", to -> to.add(123_456_789_012L));
        try (MetricsServer server = new MetricsServer(new InetSocketAddress(loopback, 0), registry, () -> "");
            ServicePoller poller = new ServicePoller(
                ServicePoller.Kind.GATEWAY, List.of(new InetSocketAddress(loopback, server.port())))) {
            await(() -> poller.statuses().toString().contains("state=ready, connections=12, sequence=123456789012"));
            await(() -> poller.concerns().findAny().isEmpty());
            isReady.set(false);
            await(() -> poller.concerns().anyMatch(concern -> concern.what().endsWith("is not ready.")));
        }
    }

    @Test
    void shouldShowTheLagOfAHistoryWriterAndWarnWhenItGrows() {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        final PrometheusRegistry registry = new PrometheusRegistry();
        final AtomicBoolean isBehind = new AtomicBoolean();
        final MetricFamily metrics = new MetricFamily(registry);
        metrics.add("history_ready", "Ready.", to -> to.add(1));
        metrics.add("history_lag_seconds", "Lag.", to -> to.add(isBehind.get() ? 7.25 : 0.0007));
        metrics.add("history_sequence", "Sequence.", to -> to.add(42));

        try (MetricsServer server = new MetricsServer(new InetSocketAddress(loopback, 0), registry, () -> "");
            ServicePoller poller = new ServicePoller(
                ServicePoller.Kind.HISTORY_WRITER, List.of(new InetSocketAddress(loopback, server.port())))) {
            await(() -> poller.statuses().toString().contains("state=ready, connections=null, sequence=42, lagMs=1,"));
            isBehind.set(true);
            await(() -> poller.statuses().toString().contains("lagMs=7250"));
            await(() -> poller.concerns().anyMatch(concern -> concern.what().matches("History writer .* is lagging.")));
        }
    }

    private static void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).as("past the deadline").isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }
}
