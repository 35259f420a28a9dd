package io.everbook.cli.run;

import io.everbook.console.MetricsServer;
import io.everbook.gateway.GatewayStatus;
import io.everbook.gateway.transport.RequestMetrics;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;

import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/** Exposes a gateway's status as Prometheus metrics and health checks. */
final class GatewayMetrics {
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Supplier<GatewayStatus> status;

    private GatewayMetrics(final Supplier<GatewayStatus> status) {
        this.status = status;
    }

    static MetricsServer serve(
        final InetSocketAddress address, final Supplier<GatewayStatus> status,
        final Supplier<Map<String, Double>> limits, final RequestMetrics requests, final Instant certificateExpiry) {
        final GatewayMetrics metrics = new GatewayMetrics(status);
        metrics.gauge("ready", "1 if the gateway is ready to serve clients.", now -> now.isReady() ? 1 : 0);
        metrics.gauge("connections", "Open client connections.", GatewayStatus::connections);
        metrics.gauge("commands_waiting", "Commands that are not yet decided.", GatewayStatus::commandsWaiting);
        metrics.gauge("start_timestamp_seconds", "Start time of the process.",
            now -> ManagementFactory.getRuntimeMXBean().getStartTime() / 1_000);
        if (certificateExpiry != null) {
            metrics.gauge("certificate_expiry_timestamp_seconds", "End of the TLS certificate chain's validity.",
                now -> certificateExpiry.getEpochSecond());
        }
        metrics.counter("commands_total", "Commands of this gateway that were decided.",
            GatewayStatus::commandsDecided);
        metrics.counter("records_total", "Sequence of the last record that the gateway has read.",
            GatewayStatus::sequence);
        metrics.counter("connections_refused_total", "Connections refused because of a limit.",
            GatewayStatus::connectionsRefused);
        GaugeWithCallback.builder().name("everbook_gateway_limit_used_ratio").labelNames("limit")
            .help("Share of a capacity limit that is in use.")
            .callback(to -> limits.get().forEach((limit, share) -> to.call(share, limit))).register(metrics.registry);
        metrics.add(requests);
        return new MetricsServer(address, metrics.registry, () -> status.get().notReady());
    }

    private void add(final RequestMetrics requests) {
        CounterWithCallback.builder().name("everbook_gateway_requests_total").labelNames("protocol", "kind")
            .help("Requests of customers that have ended, including rejected ones.")
            .callback(to -> requests.all().forEach(series ->
                to.call(LongStream.of(series.buckets()).sum(), label(series.protocol()), label(series.kind()))))
            .register(registry);
        CounterWithCallback.builder().name("everbook_gateway_rejections_total").labelNames("protocol", "kind", "reason")
            .help("Requests that the gateway or the engine has rejected.")
            .callback(to -> requests.all().forEach(series -> series.rejections().forEach((reason, count) ->
                to.call(count, label(series.protocol()), label(series.kind()), reason))))
            .register(registry);
        registry.register((Collector) () -> latencies(requests));
    }

    private static HistogramSnapshot latencies(final RequestMetrics requests) {
        final double[] bounds = DoubleStream.concat(RequestMetrics.BOUNDS_US.stream().mapToDouble(us -> us / 1e6),
            DoubleStream.of(Double.POSITIVE_INFINITY)).toArray();
        final HistogramSnapshot.Builder latencies = HistogramSnapshot.builder().name("everbook_gateway_request_seconds")
            .help("Time from reading a request until its response is ready.");
        for (final RequestMetrics.Series series : requests.all()) {
            latencies.dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .labels(Labels.of("protocol", label(series.protocol()), "kind", label(series.kind())))
                .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, series.buckets()))
                .sum(series.sumNs() / 1e9).build());
        }
        return latencies.build();
    }

    private static String label(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private void gauge(final String name, final String help, final ToLongFunction<GatewayStatus> value) {
        GaugeWithCallback.builder().name("everbook_gateway_" + name).help(help)
            .callback(to -> to.call(value.applyAsLong(status.get()))).register(registry);
    }

    private void counter(final String name, final String help, final ToLongFunction<GatewayStatus> value) {
        CounterWithCallback.builder().name("everbook_gateway_" + name).help(help)
            .callback(to -> to.call(value.applyAsLong(status.get()))).register(registry);
    }
}
