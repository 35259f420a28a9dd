package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.client.JournalDiscontinuityException;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.upstream.ClusterExchangeLink;
import io.everbook.gateway.upstream.EmbeddedExchangeLink;
import io.everbook.gateway.upstream.ExchangeLink;
import io.everbook.logging.FatalErrors;
import io.everbook.logging.Log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Doors for FIX and JSON in front of an exchange. It holds nothing that isn't in the log, so any gateway serves any
 * session, and another takes over in the middle. It runs on a thread of its own; any thread may call its methods.
 */
public final class Gateway implements AutoCloseable {
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile GatewayAgent agent;
    private volatile boolean isClosing;

    private Gateway(final GatewayConfig config, final int partition, final Function<ExchangeView, ExchangeLink> link) {
        config.check();
        GatewayLibraries.require();
        new Thread(() -> run(config, partition, link), "gateway").start();
        join(started);
    }

    /**
     * Starts a gateway of sites. It serves once it has read the journal.
     *
     * @param config with {@link GatewayConfig#sites}.
     * @return the gateway, to be closed.
     * @throws EverbookException if a setting is wrong, or a port or the directory is taken.
     */
    public static Gateway launch(final GatewayConfig config) {
        GatewayConfig.require(config.sites != null, "no sites are configured");
        config.engine.requirePolicies();
        final AtomicReference<ClusterExchangeLink> link = new AtomicReference<>();
        return new Gateway(config, config.engine.partition(), venue -> {
            link.set(new ClusterExchangeLink(venue, link.get() == null ? config.sites : link.get().successorConfig(),
                config.engine, config.directory, config.messages));
            return link.get();
        });
    }

    /**
     * Starts a gateway of an embedded exchange, and runs its {@link EmbeddedExchange#agent}: from now on others use it
     * through its submitters and calls.
     *
     * @param config   its sites and engine aren't used.
     * @param exchange to be closed after the gateway.
     * @return the gateway, to be closed.
     * @throws EverbookException if a setting is wrong, or a port or the directory is taken.
     */
    public static Gateway launch(final GatewayConfig config, final EmbeddedExchange exchange) {
        return new Gateway(config, exchange.config().engine().partition(),
            venue -> new EmbeddedExchangeLink(venue, exchange, config.messages));
    }

    private void run(final GatewayConfig config, final int partition, final Function<ExchangeView, ExchangeLink> link) {
        try {
            while (!isClosing) {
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
        try (GatewayAgent next = new GatewayAgent(config, partition, ready)) {
            next.start(link, agent == null ? 0 : fixPort(), agent == null ? 0 : jsonPort());
            agent = next;
            started.complete(null);
            while (!isClosing) {
                next.cycle();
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

    /** {@return the port of its FIX door; 0 if it has none} */
    public int fixPort() {
        return agent.fixPort();
    }

    /** {@return the port of its JSON door; 0 if it has none} */
    public int jsonPort() {
        return agent.jsonPort();
    }

    /** {@return how it is} */
    public GatewayStatus status() {
        return agent.status();
    }

    /**
     * Waits until it serves customers.
     *
     * @throws EverbookException if it has ended before, saying why.
     */
    public void awaitReady() {
        join(CompletableFuture.anyOf(ready, ended));
    }

    /**
     * Waits until it is closed.
     *
     * @throws EverbookException if it couldn't go on, saying why; its doors are closed then.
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

    @Override
    public void close() {
        isClosing = true;
        ended.exceptionally(failure -> null).join();
    }
}
