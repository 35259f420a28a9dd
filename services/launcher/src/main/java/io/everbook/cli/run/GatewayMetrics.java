package io.everbook.cli.run;

import io.everbook.console.MetricsServer;
import io.everbook.gateway.GatewayStatus;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Exposes a gateway's status as Prometheus metrics and health checks.
 */
final class GatewayMetrics {
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Supplier<GatewayStatus> status;

    private GatewayMetrics(final Supplier<GatewayStatus> status) {
        this.status = status;
    }

    static MetricsServer serve(
        final InetSocketAddress address, final Supplier<GatewayStatus> status,
        final Supplier<Map<String, Double>> limits) {
        final GatewayMetrics metrics = new GatewayMetrics(status);
        metrics.gauge("ready", "1 if the gateway is ready to serve clients.", now -> now.isReady() ? 1 : 0);
        metrics.gauge("connections", "Open client connections.", GatewayStatus::connections);
        metrics.gauge("commands_waiting", "Commands that are not yet decided.", GatewayStatus::commandsWaiting);
        metrics.counter("commands_total", "Commands of this gateway that were decided.",
            GatewayStatus::commandsDecided);
        metrics.counter("records_total", "Sequence of the last record that the gateway has read.",
            GatewayStatus::sequence);
        metrics.counter("connections_refused_total", "Connections refused because of a limit.",
            GatewayStatus::connectionsRefused);
        GaugeWithCallback.builder().name("everbook_gateway_limit_used_ratio").labelNames("limit")
            .help("Share of a capacity limit that is in use.")
            .callback(to -> limits.get().forEach((limit, share) -> to.call(share, limit))).register(metrics.registry);
        return new MetricsServer(address, metrics.registry, () -> status.get().notReady());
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
