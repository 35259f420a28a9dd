package io.everbook.console;

import com.sun.net.httpserver.HttpExchange;
import io.everbook.api.EverbookException;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An HTTP server that serves {@code /metrics}, {@code /health/live} and {@code /health/ready} for a process such as a
 * gateway. It runs on its own threads until it is closed, and has no authentication.
 */
public final class MetricsServer implements AutoCloseable {
    private final Map<String, Function<String, Reply>> routes;
    private final PrometheusRegistry registry;
    private final List<HTTPServer> servers = new CopyOnWriteArrayList<>();

    /**
     * Starts the server.
     *
     * @param address the address to listen on; port 0 selects a free port.
     * @param registry the metrics to serve.
     * @param notReady returns why the process is not ready, or an empty string if it is ready. It is called on the
     *     server's threads and must be thread-safe.
     * @throws EverbookException if the address cannot be bound.
     */
    public MetricsServer(
        final InetSocketAddress address, final PrometheusRegistry registry, final Supplier<String> notReady) {
        this(address, registry, notReady, Map.of());
    }

    /** Starts the server with additional routes, each of which is called with the request's query string. */
    MetricsServer(
        final InetSocketAddress address, final PrometheusRegistry registry, final Supplier<String> notReady,
        final Map<String, Function<String, Reply>> more) {
        routes = new HashMap<>(more);
        routes.put("/health/live", query -> Reply.text(200, "live"));
        routes.put("/health/ready", query -> readiness(notReady.get()));
        this.registry = registry;
        listen(address);
    }

    /**
     * Serves the same port on another IP address too.
     *
     * @param address an address of this machine.
     * @throws EverbookException if it cannot be bound.
     */
    public void listenAlso(final InetAddress address) {
        listen(new InetSocketAddress(address, port()));
    }

    private void listen(final InetSocketAddress address) {
        try {
            servers.add(HTTPServer.builder().inetAddress(address.getAddress()).port(address.getPort())
                .registry(registry).defaultHandler(this::handle).buildAndStart());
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

    /** {@return the TCP port on which the server listens} */
    public int port() {
        return servers.get(0).getPort();
    }

    @Override
    public void close() {
        servers.forEach(HTTPServer::close);
    }
}
