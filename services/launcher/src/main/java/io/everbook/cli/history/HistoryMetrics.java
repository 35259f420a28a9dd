package io.everbook.cli.history;

import io.everbook.console.MetricsServer;
import io.everbook.history.HistoryStatus;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Exposes a history writer's status as Prometheus metrics and health checks. */
final class HistoryMetrics {
    private static final String PREFIX = "everbook_history_";
    private static final double NANOS_PER_SECOND = 1e9;

    private final PrometheusRegistry registry = new PrometheusRegistry();

    private HistoryMetrics() {
    }

    static MetricsServer serve(
        final InetSocketAddress address, final Supplier<HistoryStatus> status, final BooleanSupplier retentionFails) {
        final HistoryMetrics metrics = new HistoryMetrics();
        metrics.gauge("ready", "1 if the writer is connected to the database and has caught up since.",
            () -> status.get().isReady() ? 1 : 0);
        metrics.gauge("lag_seconds", "Age of the database's contents.", () -> status.get().lagNs() / NANOS_PER_SECOND);
        metrics.gauge("sequence", "Sequence of the last committed record.", () -> status.get().sequence());
        metrics.gauge("retention_failing", "1 if an expired partition cannot be exported or dropped.",
            () -> retentionFails.getAsBoolean() ? 1 : 0);
        metrics.gauge("start_timestamp_seconds", "Start time of the process.",
            () -> ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        metrics.counter("rows_total", "Rows written.", () -> status.get().rows());
        metrics.counter("losses_total", "Times that lost records were voided.", () -> status.get().losses());
        return new MetricsServer(address, metrics.registry, () -> status.get().problem());
    }

    private void gauge(final String name, final String help, final DoubleSupplier value) {
        GaugeWithCallback.builder().name(PREFIX + name).help(help)
            .callback(to -> to.call(value.getAsDouble())).register(registry);
    }

    private void counter(final String name, final String help, final DoubleSupplier value) {
        CounterWithCallback.builder().name(PREFIX + name).help(help)
            .callback(to -> to.call(value.getAsDouble())).register(registry);
    }
}
