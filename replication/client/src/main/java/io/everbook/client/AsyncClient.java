package io.everbook.client;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;
import io.everbook.api.EverbookException;
import io.everbook.api.InDoubtException;
import io.everbook.api.NotTakenException;
import io.everbook.api.Queries;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.internal.GuardedFuture;
import io.everbook.client.link.ClusterLink;
import io.everbook.client.link.InquiryLink;
import io.everbook.client.query.PagedQueries;
import io.everbook.files.PrivateDirectories;
import io.everbook.logging.Log;
import io.everbook.logging.StallWatch;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A trading session on a replicated exchange that returns futures, for commands and for queries. It polls an
 * {@link ExchangeClient} on a thread of its own, and so follows a failover in the same way. This class is thread safe.
 *
 * <p><b>Commands.</b> Each command is decided at most once, and the commands of one thread are decided in submission
 * order. Before its first order, the client sets the session's client id window to 16,384 orders, so that an order
 * that is submitted again with the same client order id does not trade twice (ID-3). It does not do so if the
 * application has submitted its own {@link SetClientIdWindow}.
 *
 * <p><b>Queries.</b> The leader responds within the session's rights. Instruments and the depth are public. A trader
 * sees the balances of its participant's accounts, and its own orders. A RISK session sees all orders of those
 * accounts, and MARKET_OPS and SYSTEM see everything. A query waits through a failover, and each of its pages may take
 * {@link ClientTimeouts#outcomeTimeoutNs(long)}.
 *
 * <p><b>The client's thread</b> calls the listeners, and runs dependent actions that have no executor, such as
 * {@code thenAccept}. They must not block. Waiting there for an incomplete future of this client throws. What an event
 * listener or loss listener throws is logged, and the client continues.
 *
 * <p><b>Errors.</b> The client stops in the states {@link ClientState#FENCED} and {@link ClientState#DIVERGED}, and
 * after an unexpected error, such as an exception from the {@link ClientObserver}. It then logs the reason, releases
 * its resources, and fails all futures.
 */
public final class AsyncClient implements Queries, AutoCloseable {
    /** The most commands, and the most queries, that wait to be sent. */
    static final int QUEUE_CAPACITY = 16_384;

    private static final Log LOGGER = Log.of(AsyncClient.class);
    private static final long BUSY_PARK_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long IDLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Queries pages = new Pages();
    private final ClientConfig config;
    private final ExchangeClient client;
    private final CommandFutures commands;
    private final SessionQueries queries;
    private final Thread thread;
    private volatile boolean isClosing;
    private volatile long cycles;
    private volatile Stop stop;

    private record Stop(ClientState state, String reason) {
    }

    /** The connections to the sites, and what they run on. */
    record Links(ClusterLink cluster, InquiryLink replays, InquiryLink queries, AutoCloseable transport) {
    }

    private final class Pages extends PagedQueries {
        @Override
        protected CompletableFuture<Page> page(final String query, final String argument, final long cursor) {
            final CompletableFuture<Page> future = newFuture();
            queries.add(query, argument, cursor, future);
            onQueued();
            return future;
        }
    }

    /**
     * Creates a client, which connects in the background. Commands and queries wait for the logon.
     *
     * <p>If the configuration has neither an Aeron client nor a media driver's directory, the client runs a media
     * driver of its own. If it has no listener, the client does not fetch the session's earlier events.
     *
     * @param config the configuration, which this constructor concludes.
     * @throws EverbookException if a setting is missing or out of its range.
     */
    public AsyncClient(final ClientConfig config) {
        this(config, connect(config.isConcluded() ? config : config.concludeForFutures()));
    }

    AsyncClient(final ClientConfig config, final Links links) {
        this.config = config;
        client = new ExchangeClient(config, () -> CloseHelper.closeAll(links.queries, links.transport),
            links.cluster, links.replays, () -> null);
        commands = new CommandFutures(client, config);
        queries = new SessionQueries(config, client.agent(), links.queries);
        client.agent().tap(commands);
        thread = new Thread(this::run, "everbook-client-" + config.session());
        thread.setDaemon(true);
        thread.start();
        StallWatch.start(thread, () -> cycles, LOGGER::error);
    }

    private static Links connect(final ClientConfig config) {
        // The storage checks need the table of mounts, which a container may lack.
        final MediaDriver driver = null != config.aeron() || null != config.aeronDirectory() ? null
            : MediaDriver.launchEmbedded(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnShutdown(true).termBufferSparseFile(true).performStorageChecks(false));
        try {
            if (null != driver) {
                PrivateDirectories.restrict(Path.of(driver.aeronDirectoryName()));
            }
            final AeronHolder holder =
                new AeronHolder(config, null == driver ? config.aeronDirectory() : driver.aeronDirectoryName());
            return new Links(new AeronClusterLink(holder, config),
                new AeronInquiryLink(holder, config, AeronInquiryLink.INQUIRIES),
                new AeronInquiryLink(holder, config, AeronInquiryLink.INQUIRIES),
                () -> CloseHelper.closeAll(holder, driver));
        } catch (final RuntimeException ex) {
            CloseHelper.quietClose(driver);
            throw ex;
        }
    }

    /** {@return the session id} */
    public int session() {
        return config.session();
    }

    /** {@return the connection state, which is final once the client has stopped} */
    public ClientState state() {
        // The thread publishes the reason before it closes the client, which would hide FENCED or DIVERGED.
        final ClientState state = client.state();
        return null == stop ? state : stop.state;
    }

    /**
     * Queues a copy of a command, without waiting. A new order without a client order id is assigned one that is
     * unique within the session; the legs of an order list must have their own ids.
     *
     * <p>The future waits through a failover, and completes with the outcome, also of a rejected command. It fails
     * with one of these exceptions:
     * <ul>
     * <li>{@link NotTakenException} if the command was not sent and never will be: 16,384 commands are waiting, the
     * command has waited for {@link ClientTimeouts#outcomeTimeoutNs(long)}, or the client has stopped.
     * <li>{@link InDoubtException} if the command was sent, and then that timeout passed or the client stopped. A
     * client that is still running continues to resend the command.
     * </ul>
     *
     * @param command the command, which the caller may reuse when this method has returned.
     * @return the future of the outcome, which includes all of the order's immediate fills.
     */
    public CompletableFuture<CommandOutcome> submit(final Command<?> command) {
        final CompletableFuture<CommandOutcome> future = newFuture();
        commands.add(new EncodedCommand(command, config.partition(), config.session()), future);
        onQueued();
        return future;
    }

    @Override
    public CompletableFuture<Instrument> instrument(final String symbol) {
        return pages.instrument(symbol);
    }

    @Override
    public CompletableFuture<List<Instrument>> instruments() {
        return pages.instruments();
    }

    @Override
    public CompletableFuture<Depth> depth(final int instrument, final int levels) {
        return pages.depth(instrument, levels);
    }

    @Override
    public CompletableFuture<List<Balance>> balances(final int account) {
        return pages.balances(account);
    }

    @Override
    public CompletableFuture<List<Order>> orders(final int account) {
        return pages.orders(account);
    }

    @Override
    public CompletableFuture<Optional<Order>> order(final long orderId) {
        return pages.order(orderId);
    }

    /**
     * Disconnects, and fails the futures that are incomplete, so wait for the outcomes first. The method returns when
     * the client's thread has ended, unless that thread is the caller or the caller is interrupted.
     */
    @Override
    public void close() {
        isClosing = true;
        LockSupport.unpark(thread);
        try {
            if (Thread.currentThread() != thread) {
                thread.join();
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private <T> CompletableFuture<T> newFuture() {
        return new GuardedFuture<>(() -> Thread.currentThread() == thread);
    }

    /** The thread sets {@link #stop} before it empties the queues, so either it or the caller finds a new entry. */
    private void onQueued() {
        if (null == stop) {
            LockSupport.unpark(thread);
        } else {
            failQueued();
        }
    }

    private void failQueued() {
        commands.refuseQueued(stop.reason);
        queries.failQueued(stop.reason);
    }

    private void run() {
        Throwable failure = null;
        try {
            while (!isClosing && !client.state().isFinal()) {
                doWork();
            }
        } catch (final Throwable ex) {
            failure = ex;
        }
        end(failure);
    }

    private void doWork() {
        cycles++;
        clearInterrupt();
        final long nowNs = config.nanoClock().nanoTime();
        if (0 == commands.send(nowNs) + client.poll() + commands.complete(nowNs) + queries.poll(nowNs)) {
            final boolean expectsResponse =
                ClientState.LOGGED_ON == client.state() && (commands.isBusy() || queries.isBusy());
            LockSupport.parkNanos(expectsResponse ? BUSY_PARK_NS : IDLE_PARK_NS);
        }
    }

    private void end(final Throwable failure) {
        final boolean isFinal = client.state().isFinal();
        stop = new Stop(isFinal ? client.state() : ClientState.CLOSED, null != failure ? "the client failed: " + failure
            : isFinal ? "the client has stopped in " + describe(client.agent()) : "the client is closed");
        try {
            if (isFinal || null != failure) {
                LOGGER.log(System.Logger.Level.ERROR, "session " + config.session() + ": " + stop.reason, failure);
            }
            commands.abandon(stop.reason, failure);
            queries.abandon(stop.reason);
            failQueued();
        } finally {
            clearInterrupt();
            client.close();
        }
    }

    /** An interrupt from the application's code would keep the thread from parking, and make Aeron's calls fail. */
    static void clearInterrupt() {
        if (Thread.interrupted()) {
            LOGGER.warn(Thread.currentThread().getName() + " ignores an interrupt; call close() to stop the client");
        }
    }

    /** Describes the outcome timeout and the client's state, for an error message. */
    static String timeout(final ClientConfig config, final SessionAgent agent) {
        return "the outcome timeout of " + TimeUnit.NANOSECONDS.toMillis(config.timeouts().outcomeTimeoutNs())
            + " ms, and the client is in " + describe(agent);
    }

    private static String describe(final SessionAgent agent) {
        return "the state " + agent.state() + " (" + agent.stateReason() + ")";
    }
}
