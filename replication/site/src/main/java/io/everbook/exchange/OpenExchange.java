package io.everbook.exchange;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.TradeStore;
import io.everbook.client.query.PagedQueries;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.QueryPages;
import io.everbook.logging.Log;
import io.everbook.site.SiteProperties;
import io.everbook.site.config.ConfigValues;
import io.everbook.site.query.RowWriter;
import io.everbook.venue.Venue;
import org.agrona.CloseHelper;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Implements {@link Exchange} on either {@link Backend}. Thread safe. */
final class OpenExchange extends PagedQueries implements Exchange {
    private static final Log LOGGER = Log.of(Exchange.class);

    private final Map<Integer, SessionGate> gates = new ConcurrentHashMap<>();
    private final Map<String, TradeFollower> followers = new HashMap<>();
    private final CompletableFuture<Void> raised = new CompletableFuture<>();
    private final SiteProperties.Application settings;
    private final FatalErrorHandler fatalErrorHandler;
    private final Activation activation;
    private final Backend backend;
    private boolean isClosed;

    OpenExchange(final ConfigValues values, final Builder builder) {
        settings = SiteProperties.application(values);
        fatalErrorHandler = builder.onFatalError;
        final Consumer<Exchange> onActive = builder.onActive;
        final Consumer<Exchange> onPassive = builder.onPassive;
        activation = new Activation(() -> {
            try {
                raiseLogicVersion();
            } finally {
                raised.complete(null);
            }
            onActive.accept(this);
        }, () -> onPassive.accept(this));
        backend = settings.isSite()
            ? new SiteBackend(SiteProperties.of(values, builder.engine).conclude(), settings.timeoutNs(), new Changes())
            : new EmbeddedBackend(SiteProperties.embedded(values, builder.engine), new Changes());
        backend.start();
    }

    @Override
    public CompletableFuture<CommandOutcome> submit(final int session, final Command<?> command) {
        Objects.requireNonNull(command, "command");
        final SessionGate gate = gates.get(session);
        return (gate != null ? gate : gates.computeIfAbsent(session, this::newGate)).submit(command);
    }

    /** A command that comes just after the activation must not overtake the change of the logic version. */
    private SessionGate newGate(final int session) {
        return new SessionGate(backend, session, settings.clientIdWindow(), () -> backend.open(session).thenCompose(
            terms -> session == Genesis.OPERATOR_SESSION || terms.logicVersion() >= settings.logicVersion()
                ? CompletableFuture.completedFuture(terms) : raised.thenCompose(done -> backend.open(session))));
    }

    @Override
    protected CompletableFuture<Page> page(final String query, final String argument, final long cursor) {
        return backend.read(engine -> {
            final ByteArrayOutputStream rows = new ByteArrayOutputStream();
            final long next = new QueryPages(engine, QueryPages.APPLICATION, new RowWriter(new DataOutputStream(rows)))
                .page(query, argument, cursor);
            return new Page(rows.toByteArray(), next);
        });
    }

    @Override
    public Venue venue() {
        return Venue.over(new ExchangeLink(this, backend));
    }

    @Override
    public void follow(final String name, final TradeStore store) {
        synchronized (followers) {
            if (isClosed || followers.containsKey(name)) {
                throw new EverbookException("cannot follow as \"" + name + "\": "
                    + (isClosed ? "the exchange is closed" : "a store with that name is already following"));
            }
            followers.put(name, TradeFollower.start(name, Objects.requireNonNull(store, "store"), backend));
        }
    }

    @Override
    public boolean isActive() {
        return backend.isActive() && activation.isReady();
    }

    @Override
    public CompletableFuture<Void> whenActive() {
        return activation.whenActive(backend::isCompletingThread);
    }

    @Override
    public Optional<String> leader() {
        return backend.leader();
    }

    @Override
    public void close() {
        close(new EverbookException("the exchange is closed"));
    }

    /** The followers are closed last, so that they store the last trades. */
    private void close(final Throwable reason) {
        final List<TradeFollower> following;
        synchronized (followers) {
            isClosed = true;
            following = List.copyOf(followers.values());
        }
        CloseHelper.closeAll(backend, () -> CloseHelper.closeAll(following), () -> activation.end(reason));
    }

    /** A site accepts a version only when all sites support it, so the next activation tries again. */
    private void raiseLogicVersion() {
        int version = settings.logicVersion() == 0 ? 0 : backend.read(MatchingEngine::logicVersion).join();
        while (version < settings.logicVersion()) {
            final CommandOutcome outcome =
                submit(Genesis.OPERATOR_SESSION, new ChangeLogicVersion().logicVersion(++version)).join();
            if (!outcome.isAccepted()) {
                LOGGER.warn("exchange.logicVersion=" + settings.logicVersion() + ", but version " + version
                    + " was rejected with " + outcome.reason() + "; run 'everbook upgrade commit' when all sites"
                    + " support it");
                return;
            }
        }
    }

    private final class Changes implements Backend.Listener {
        @Override
        public void onRole(final boolean isActive) {
            activation.onRole(isActive);
        }

        @Override
        public void onFailure(final Throwable cause) {
            try {
                CloseHelper.quietClose(() -> close(cause));
            } finally {
                fatalErrorHandler.onFatalError(cause);
            }
        }
    }
}
