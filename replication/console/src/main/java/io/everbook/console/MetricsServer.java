package io.everbook.console;

import com.sun.net.httpserver.HttpExchange;
import io.everbook.api.EverbookException;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves {@code /metrics}, {@code /health/live} and {@code /health/ready} of a process, such as a gateway. */
public final class MetricsServer implements AutoCloseable {
    private final Map<String, Function<String, Reply>> routes;
    private final HTTPServer server;

    /**
     * Begins to listen.
     *
     * @param address port 0 takes a free one.
     * @param registry holds the metrics.
     * @param notReady tells why the process doesn't serve; empty if it does.
     */
    public MetricsServer(
        final InetSocketAddress address, final PrometheusRegistry registry, final Supplier<String> notReady) {
        this(address, registry, notReady, Map.of());
    }

    /** A route gets the query of a request. */
    MetricsServer(
        final InetSocketAddress address, final PrometheusRegistry registry, final Supplier<String> notReady,
        final Map<String, Function<String, Reply>> more) {
        routes = new HashMap<>(more);
        routes.put("/health/live", query -> Reply.text(200, "live"));
        routes.put("/health/ready", query -> readiness(notReady.get()));
        try {
            server = HTTPServer.builder().inetAddress(address.getAddress()).port(address.getPort()).registry(registry)
                .defaultHandler(this::handle).buildAndStart();
        } catch (final IOException ex) {
            throw new EverbookException("cannot listen on " + address.getHostString() + ":" + address.getPort() + ": "
                + ex.getMessage(), ex);
        }
    }

    private static Reply readiness(final String reason) {
        return reason.isEmpty() ? Reply.text(200, "ready") : Reply.text(503, reason);
    }

    private void handle(final HttpExchange exchange) throws IOException {
        try (exchange) {
            final Reply reply = reply(exchange);
            final byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            final boolean isHead = exchange.getRequestMethod().equals("HEAD");
            exchange.getResponseHeaders().set("Content-Type", reply.type() + "; charset=utf-8");
            exchange.getResponseHeaders().set("Content-Security-Policy", reply.policy());
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(reply.status(), isHead ? -1 : body.length);
            if (!isHead) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Reply reply(final HttpExchange exchange) {
        if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            return Reply.text(405, "method not allowed; use GET or HEAD");
        }
        return routes.getOrDefault(exchange.getRequestURI().getPath(),
                query -> Reply.text(404, "not found; the paths are /metrics and " + new TreeSet<>(routes.keySet())))
            .apply(Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), ""));
    }

    /** {@return where it listens} */
    public int port() {
        return server.getPort();
    }

    @Override
    public void close() {
        server.close();
    }
}
