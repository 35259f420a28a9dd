package io.everbook.publish;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.client.connection.Mtu;
import io.everbook.journal.Platform;
import io.everbook.outcome.OutcomeConfig;
import io.everbook.outcome.OutcomeStore;
import io.everbook.site.IpEndpoint;
import io.everbook.site.OutcomeLimits;
import io.everbook.site.ReaderKind;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.aeron.driver.DatagramSender;
import io.everbook.site.aeron.driver.DriverDirectory;
import io.everbook.site.aeron.driver.DriverSpace;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.validation.GuardedEndpoint;
import io.everbook.site.aeron.validation.RelayRoutes;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the readers of a journal, each on its own thread, with a dedicated media driver. They can run in the process of
 * an exchange or a site, or in a separate process on the same machine. A failure of a reader does not affect matching
 * or consensus, and the readers tolerate a journal that is created later or rebuilt.
 * <ul>
 * <li>OUTCOMES maintains the outcome store and serves queries. On a Java runtime without a compiler it is skipped, and
 * a message reports that.</li>
 * <li>MARKET_DATA publishes live packets, retransmissions and snapshots. It registers with the journal as
 * "market-data".</li>
 * <li>DROP_COPY serves subscriptions to execution reports.</li>
 * </ul>
 *
 * <p>Only one process can run readers in a directory. Any thread may close them.
 */
public final class Readers implements AutoCloseable {
    private static final int TERM_LENGTH = 1 << 20;
    private static final long TIMER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long IDLE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** The readers of this process, by directory. */
    private static final Map<Path, Readers> RUNNING = new ConcurrentHashMap<>();

    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final ReadersConfig config;
    private final boolean isOwnedBySite;

    private Readers(final ReadersConfig config, final boolean isOwnedBySite) {
        this.isOwnedBySite = isOwnedBySite;
        this.config = config;
    }

    /**
     * Starts the readers, which wait for the journal if it does not exist yet. They replace any readers that a site in
     * this process has started in the same directory.
     *
     * @param config the settings.
     * @return the running readers, which the caller must close.
     * @throws EverbookException if another process runs readers in the directory.
     */
    public static Readers launch(final ReadersConfig config) {
        final Readers present = RUNNING.get(key(config));
        if (present != null && present.isOwnedBySite) {
            present.close();
        }
        return launch(new Readers(config, false));
    }

    /** Returns null if the application has already started readers in the directory. */
    static Readers launchForSite(final ReadersConfig config) {
        return RUNNING.containsKey(key(config)) ? null : launch(new Readers(config, true));
    }

    private static Path key(final ReadersConfig config) {
        return config.directory().toAbsolutePath().normalize();
    }

    private static Readers launch(final Readers readers) {
        try {
            synchronized (readers.running) {
                readers.start();
            }
            return readers;
        } catch (final Throwable t) {
            readers.close();
            throw t;
        }
    }

    private void start() {
        running.push(ReadersLock.acquire(config.directory()));
        RUNNING.put(key(config), this);
        running.push(() -> RUNNING.remove(key(config)));
        if (config.hasDriver()) {
            AeronRelease.require();
            DriverSpace.require("readers.aeronDir", DriverSpace.ofReaders(
                config.kinds().contains(ReaderKind.MARKET_DATA) ? config.liveChannels().size() : 0),
                new File(config.aeronDirectory()));
            final DriverDirectory directory = DriverDirectory.claim("readers.aeronDir", config.aeronDirectory());
            running.push(directory);
            running.push(MediaDriver.launch(driver()));
            directory.watch(this::restart);
        }
        for (final ReaderKind kind : config.kinds()) {
            start(kind);
        }
    }

    private void restart(final String cause) {
        synchronized (running) {
            if (running.isEmpty()) {
                return;
            }
            close();
            try {
                start();
                config.messages().accept(cause + ": the readers have restarted");
            } catch (final RuntimeException ex) {
                close();
                config.messages().accept(cause + ": the readers have stopped, and cannot restart: " + ex.getMessage());
            }
        }
    }

    private void start(final ReaderKind kind) {
        switch (kind) {
            case OUTCOMES -> startOutcomes();
            case MARKET_DATA -> serve(MarketDataPart.READER_NAME, () -> new MarketDataPart(config));
            case DROP_COPY -> serve(DropCopyPart.NAME, () -> new DropCopyPart(config));
            default -> throw new IllegalArgumentException("unknown reader " + kind);
        }
    }

    /** A missing compiler cannot appear while the process runs, so it is reported once without a retry. */
    private void startOutcomes() {
        if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
            config.messages().accept("outcomes are off: they need a JDK, and this Java runtime has no compiler"
                + " (jdk.compiler); install a JDK and set JAVA_HOME to it");
            return;
        }
        run(new OutcomeStore(store()));
        serve(OutcomeQueriesPart.NAME, () -> new OutcomeQueriesPart(config));
    }

    private OutcomeConfig store() {
        final OutcomeLimits kept = config.outcomeLimits();
        return OutcomeConfig.builder().directory(config.outcomes()).journal(config.journal())
            .messages(config.messages())
            .outcomesPerSession(kept.perSession()).tradesPerInstrument(kept.tradesPerInstrument())
            .endedOrdersKept(kept.endedOrders())
            .endedOrdersKeptNs(TimeUnit.MILLISECONDS.toNanos(kept.endedOrdersMs())).conclude();
    }

    private void serve(final String name, final Supplier<ReaderPart> part) {
        run(new RestartingAgent(name, () -> new SupersessionGuard(config.site(), part), config.messages()));
    }

    private void run(final Agent agent) {
        final AgentRunner runner = new AgentRunner(idleStrategy(),
            error -> config.messages().accept(agent.roleName() + ": " + error), null, agent);
        AgentRunner.startOnThread(runner);
        running.push(runner);
    }

    private MediaDriver.Context driver() {
        final RelayRoutes routes = new RelayRoutes();
        return new MediaDriver.Context()
            .aeronDirectoryName(config.aeronDirectory())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(false)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(idleStrategy())
            .termBufferSparseFile(true)
            .performStorageChecks(Platform.hasFileStores())
            .lowStorageWarningThreshold(DriverSpace.ofStream(DriverSpace.LIVE_TERM_LENGTH))
            .publicationTermBufferLength(TERM_LENGTH)
            .ipcTermBufferLength(TERM_LENGTH)
            .ipcMtuLength(Mtu.MAX_FRAME)
            .mtuLength(Mtu.frameLength(config.mtu()))
            .sendChannelEndpointSupplier((channel, status, context) ->
                new DatagramSender(channel, status, context).mtu(config.mtu(), config.mtu()).relaying(routes))
            .timerIntervalNs(TIMER_INTERVAL_NS)
            .nameResolver(new HostNameResolver(config.endpoints().map(IpEndpoint::host)))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new GuardedEndpoint(channel, dispatcher, status, context).relaying(routes))
            .errorHandler(error -> config.messages().accept("the readers' media driver: " + error));
    }

    private static IdleStrategy idleStrategy() {
        return new BackoffIdleStrategy(10, 5, 1_000, IDLE_MAX_NS);
    }

    @Override
    public void close() {
        synchronized (running) {
            while (!running.isEmpty()) {
                CloseHelper.quietClose(running.pop());
            }
        }
    }
}
