package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.internal.Internal;
import io.everbook.client.JournalDiscontinuityException;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.upstream.ClusterExchangeLink;
import io.everbook.gateway.upstream.EmbeddedExchangeLink;
import io.everbook.gateway.upstream.ExchangeLink;
import io.everbook.logging.FatalErrors;
import io.everbook.logging.Log;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * A gateway that gives customers access to an exchange over FIX 4.4, over JSON on HTTP and WebSocket, and over SBE
 * on SoupBinTCP.
 *
 * <p>A gateway derives its state from the journal, so any gateway can serve any session, and a session can continue at
 * another gateway. It saves checkpoints of that state in its directory and resumes from them after a restart.
 *
 * <p>The gateway runs on its own thread. Any thread may call the methods of this class.
 */
public final class Gateway implements AutoCloseable {
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final RequestMetrics requests = new RequestMetrics();
    private volatile GatewayAgent agent;
    private volatile boolean isClosing;
    private volatile boolean isDraining;

    private Gateway(final GatewayConfig config, final int partition, final Function<ExchangeView, ExchangeLink> link) {
        config.check();
        GatewayLibraries.require();
        new Thread(() -> run(config, partition, link), "gateway").start();
        join(started);
    }

    /**
     * Starts a gateway for a replicated exchange. The gateway obtains the engine settings from the sites, and serves
     * customers once it has caught up with the journal; see {@link #awaitReady()}.
     *
     * @param config a configuration in which {@link GatewayConfig#sites} is set.
     * @return the running gateway, which the caller must close.
     * @throws EverbookException if a setting is invalid, or a port or the directory is in use.
     */
    public static Gateway launch(final GatewayConfig config) {
        GatewayConfig.require(config.sites != null, "no sites are configured");
        config.engine.requirePolicies();
        final AtomicReference<ClusterExchangeLink> link = new AtomicReference<>();
        return new Gateway(config, config.engine.partition(), view -> {
            link.set(new ClusterExchangeLink(view, link.get() == null ? config.sites : link.get().successorConfig(),
                config.engine, config.directory, config.messages));
            return link.get();
        });
    }

    /**
     * Starts a gateway for an embedded exchange. The gateway's thread runs the exchange's
     * {@link EmbeddedExchange#agent}, so other threads must then use the exchange only through its submitters and
     * calls.
     *
     * @param config the configuration; its sites and engine are ignored.
     * @param exchange the exchange, which must be closed after the gateway.
     * @return the running gateway, which the caller must close.
     * @throws EverbookException if a setting is invalid, or a port or the directory is in use.
     */
    public static Gateway launch(final GatewayConfig config, final EmbeddedExchange exchange) {
        return new Gateway(config, exchange.config().engine().partition(),
            view -> new EmbeddedExchangeLink(view, exchange, config.messages));
    }

    private void run(final GatewayConfig config, final int partition, final Function<ExchangeView, ExchangeLink> link) {
        try {
            while (!isClosing && !isDraining) {
                serve(config, partition, link);
            }
        } catch (final Throwable ex) {
            if (!started.completeExceptionally(ex) && !isClosing) {
                fail(config.fatalErrorHandler, ex);
            }
            ended.completeExceptionally(ex);
        }
        ended.complete(null);
    }

    /** Returns when the gateway is closed, or when its state must be rebuilt from an earlier checkpoint. */
    private void serve(
        final GatewayConfig config, final int partition, final Function<ExchangeView, ExchangeLink> link) {
        try (GatewayAgent next = new GatewayAgent(config, partition, ready, requests)) {
            next.start(link, agent);
            agent = next;
            started.complete(null);
            while (!isClosing && !isDraining) {
                next.cycle();
            }
            if (!isClosing) {
                next.drain(() -> isClosing);
            }
        } catch (final JournalDiscontinuityException ex) {
            config.messages.accept(ex.getMessage() + "; the gateway rebuilds its state");
        }
    }

    private void fail(final FatalErrorHandler handler, final Throwable cause) {
        try {
            Log.of(Gateway.class).fatal("the gateway has stopped", cause);
        } finally {
            ended.completeExceptionally(cause);
            FatalErrors.deliver(handler, cause);
        }
    }

    /** {@return the port of the FIX acceptor, or 0 if FIX is not enabled} */
    public int fixPort() {
        return agent.port(Port.FIX);
    }

    /** {@return the port of the HTTP and WebSocket endpoint, or 0 if JSON is not enabled} */
    public int jsonPort() {
        return agent.port(Port.JSON);
    }

    /** {@return the port of binary order entry, or 0 if it is not enabled} */
    public int binaryPort() {
        return agent.port(Port.BINARY);
    }

    /** {@return the port of the binary order-by-order feed, or 0 if it is not enabled} */
    public int binaryFeedPort() {
        return agent.port(Port.FEED);
    }

    /** {@return the port of the administration endpoint, or 0 if it is not enabled} */
    public int adminPort() {
        return agent.port(Port.ADMIN);
    }

    /** {@return the used share of each capacity limit, by the name of its setting; empty until the gateway is ready} */
    public Map<String, Double> limitsUsed() {
        return agent.limitsUsed();
    }

    /** {@return when the TLS certificate chain in use expires, or nothing without TLS} */
    public Optional<Instant> certificateExpiry() {
        return Optional.ofNullable(agent.certificateExpiry());
    }

    /**
     * {@return the metrics of the customers' requests}
     *
     * @hidden
     */
    @Internal
    public RequestMetrics requests() {
        return requests;
    }

    /** {@return the gateway's latest status} */
    public GatewayStatus status() {
        return agent.status();
    }

    /**
     * Blocks until the gateway first serves customers, or until it is closed.
     *
     * @throws EverbookException if the gateway has failed before it became ready.
     */
    public void awaitReady() {
        join(CompletableFuture.anyOf(ready, ended));
    }

    /**
     * Blocks until the gateway has stopped and closed its ports.
     *
     * @throws EverbookException if the gateway stopped because of a failure.
     */
    public void awaitEnd() {
        join(ended);
    }

    private static void join(final CompletableFuture<?> future) {
        try {
            future.join();
        } catch (final CompletionException ex) {
            throw new EverbookException(ex.getCause() instanceof EverbookException ? ex.getCause().getMessage()
                : "the gateway has failed: " + ex.getCause(), ex.getCause());
        }
    }

    /**
     * Stops the gateway gracefully, and blocks until it has stopped. The health check fails first. After
     * {@link LoadBalancerSettings#drainDelay} the ports close, requests in flight get their responses, and WebSocket
     * and FIX clients are told to leave. {@link LoadBalancerSettings#drainTimeout} bounds that, and {@link #close()}
     * cuts it short.
     */
    public void drain() {
        isDraining = true;
        ended.exceptionally(failure -> null).join();
    }

    @Override
    public void close() {
        isClosing = true;
        ended.exceptionally(failure -> null).join();
    }
}
