package io.everbook.gateway.upstream;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EventCursor;
import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import io.everbook.api.internal.Feature;
import io.everbook.client.ClientConfig;
import io.everbook.client.JournalClient;
import io.everbook.client.JournalDiscontinuityException;
import io.everbook.client.ResumingJournalListener;
import io.everbook.embedded.SnapshotFile;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.journal.Platform;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.logging.Log;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.aeron.driver.DriverDirectory;
import io.everbook.site.aeron.driver.DriverSpace;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.validation.GuardedEndpoint;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.collections.Int2ObjectHashMap;

import java.io.File;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The link to a replicated exchange, with one connection for all sessions. The gateway's thread runs the media driver
 * during each poll, so that no command waits for another thread.
 */
public final class ClusterExchangeLink extends ExchangeLink implements ResumingJournalListener {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int WINDOW = 1 << 20;
    private static final long PROGRESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CATCH_UP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /** Driver and client share one thread, which restoring a large snapshot occupies for minutes. */
    private static final long DRIVER_TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

    private final Int2ObjectHashMap<SessionSendQueue> queues = new Int2ObjectHashMap<>();
    private final Deque<SessionSendQueue> busy = new ArrayDeque<>();
    private final Deque<SessionSendQueue> served = new ArrayDeque<>();
    private final RecordView record = new RecordView();
    private final EventCursor events = new EventCursor();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandHeaderDecoder command = new CommandHeaderDecoder();
    private final ExchangeView exchange;
    private final Consumer<String> messages;
    private final long snapshotLimit;
    private EngineConfig engine;
    private Recovery recovery;
    private DriverDirectory driverDirectory;
    private volatile String driverLoss;
    private MediaDriver driver;
    private Aeron aeron;
    private JournalClient client;
    private Batch batch;
    private long snapshotSequence;
    private long snapshotChain;
    private long firstNeeded = 1;
    private long polledNs = System.nanoTime();
    private long caughtUpNs = polledNs - CATCH_UP_TIMEOUT_NS;
    private long recordNs = polledNs;
    private String trouble = "";

    /** Creates the link. A downloaded snapshot is kept in the directory until it has been read. */
    public ClusterExchangeLink(
        final ExchangeView exchange, final ClientConfig config, final EngineConfig engine, final Path directory,
        final Consumer<String> messages) {
        this(exchange, config, engine, directory, messages, Long.MAX_VALUE);
    }

    /** Creates a link that begins with no snapshot above a sequence, so that the engine executes all later records. */
    public ClusterExchangeLink(
        final ExchangeView exchange, final ClientConfig config, final EngineConfig engine, final Path directory,
        final Consumer<String> messages, final long snapshotLimit) {
        super(new GatewayRemarks(exchange, engine.partition(), messages));
        this.snapshotLimit = snapshotLimit;
        this.exchange = exchange;
        this.engine = engine.amongSites();
        this.messages = messages;
        try {
            connect(config.partition(engine.partition()), directory);
        } catch (final RuntimeException ex) {
            close();
            throw ex;
        }
    }

    /** Returns the settings for a link that replaces this one, because client settings can be used only once. */
    public ClientConfig successorConfig() {
        return client.successorConfig();
    }

    private void connect(final ClientConfig config, final Path directory) {
        final String name = directory.resolve("aeron").toString();
        DriverSpace.require("the gateway's driver directory", DriverSpace.DRIVER, new File(name));
        driverDirectory = DriverDirectory.claim("the gateway's driver directory", name);
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(name).dirDeleteOnStart(true).dirDeleteOnShutdown(false)
            .performStorageChecks(Platform.hasFileStores()).lowStorageWarningThreshold(WINDOW)
            .threadingMode(ThreadingMode.INVOKER).termBufferSparseFile(true).nameResolver(new HostNameResolver())
            .clientLivenessTimeoutNs(DRIVER_TIMEOUT_NS).publicationUnblockTimeoutNs(2 * DRIVER_TIMEOUT_NS)
            .socketRcvbufLength(receiveBuffer()).initialWindowLength(receiveBuffer())
            .receiveChannelEndpointSupplier(GuardedEndpoint::new)
            .errorHandler(error -> onTrouble(String.valueOf(error))));
        driverDirectory.watch(cause -> driverLoss = cause);
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(DRIVER_TIMEOUT_NS))
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker())
            .errorHandler(error -> onTrouble(String.valueOf(error))));
        client = new JournalClient(config.aeron(aeron), directory.resolve("copy" + SnapshotFile.UNFINISHED), this);
        batch = new Batch(client, engine.partition(), this::isCompactAllowed);
    }

    /** Returns the receive buffer size that the operating system grants to a socket. */
    private static int receiveBuffer() {
        try (DatagramChannel probe = DatagramChannel.open()) {
            return Math.min(WINDOW,
                probe.setOption(StandardSocketOptions.SO_RCVBUF, WINDOW).getOption(StandardSocketOptions.SO_RCVBUF));
        } catch (final IOException ex) {
            throw new EverbookException("cannot open a UDP socket: " + ex, ex);
        }
    }

    @Override
    public int poll() {
        if (driverLoss != null) {
            throw new EverbookException(driverLoss + ": restart the gateway");
        }
        if (aeron.isClosed()) {
            throw new EverbookException("the gateway was paused for so long that its media driver timed it out:"
                + " restart the gateway");
        }
        if (!trouble.isEmpty() && recordNs == polledNs && client.isLevel()) {
            trouble = "";
            Log.of(ClusterExchangeLink.class).info("the leader's records arrive again");
        }
        polledNs = System.nanoTime();
        caughtUpNs = client.isLevel() ? polledNs : caughtUpNs;
        final boolean hasCommands = !busy.isEmpty() || !remarks().isIdle();
        final int sent = hasCommands && (client.isLevel() || isCatchingUp()) ? send(polledNs) : 0;
        return sent + driver.sharedAgentInvoker().invoke() + aeron.conductorAgentInvoker().invoke() + client.poll();
    }

    private boolean isCompactAllowed() {
        return Feature.COMPACT_BATCHES.isIn(exchange.engine().logicVersion());
    }

    /** Serves the sessions' queues round-robin, so that a busy session cannot starve the others. */
    private int send(final long nowNs) {
        int work = remarks().isIdle() ? 0 : remarks().send(batch::add, nowNs, client.isLevel());
        for (int left = busy.size(); left > 0; left--) {
            final SessionSendQueue queue = busy.removeFirst();
            final int sent = queue.send(batch, nowNs, client.isLevel());
            if (queue.isIdle()) {
                queue.schedule(false);
            } else {
                (sent > 0 ? served : busy).addLast(queue);
            }
            work += sent;
        }
        while (!served.isEmpty()) {
            busy.addLast(served.removeFirst());
        }
        batch.flush();
        return work;
    }

    @Override
    public boolean isCaughtUp() {
        return client.isLevel();
    }

    @Override
    public boolean isCatchingUp() {
        return client.hasLeader() && polledNs - recordNs < PROGRESS_TIMEOUT_NS
            && polledNs - caughtUpNs < CATCH_UP_TIMEOUT_NS;
    }

    @Override
    void send(final Request request, final BiConsumer<Request, String> back) {
        if (!queues.containsKey(request.session())) {
            queues.put(request.session(), new SessionSendQueue(request.session(), back));
        }
        final SessionSendQueue queue = queues.get(request.session());
        queue.add(request);
        if (queue.schedule(true)) {
            busy.addLast(queue);
        }
    }

    @Override
    void decided(final Request request) {
        queues.get(request.session()).decided(request, System.nanoTime());
    }

    @Override
    public void start(final Recovery from) {
        recovery = from;
    }

    @Override
    public void onSettings(final String settings) {
        if (settings.isEmpty()) {
            messages.accept("the site's build does not send its engine settings, so the gateway uses its own. Balances"
                + " are wrong unless engine.* is the same as at the sites");
        } else {
            engine = EngineConfig.ofCanonical(settings).withCodeOf(engine).amongSites();
            batch = new Batch(client, engine.partition(), this::isCompactAllowed);
        }
        engine.requirePolicies();
    }

    @Override
    public long snapshotLimit() {
        return snapshotLimit;
    }

    @Override
    public long firstNeededSequence() {
        return firstNeeded;
    }

    @Override
    public long savedSequence() {
        return recovery.sequence();
    }

    @Override
    public boolean tryResume(final DirectBuffer buffer, final int length) {
        if (length > 0) {
            record.wrap(buffer, 0, length);
        }
        return recovery.tryResume(length > 0 && follows(recovery.chain()), engine);
    }

    @Override
    public void onBeginning(final Path copy) {
        if (copy == null) {
            recovery.begin(MatchingEngine.forLog(engine), engine);
            return;
        }
        final SnapshotFile snapshot = SnapshotFile.load(copy);
        snapshotSequence = snapshot.sequence();
        snapshotChain = snapshot.chain();
        firstNeeded = recovery.maySkipTo(snapshotSequence, snapshotChain) ? Math.max(1, snapshotSequence) : 1;
        recovery.begin(snapshot.restore(engine), engine);
        IoUtil.delete(snapshot.path().toFile(), true);
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length) {
        record.wrap(buffer, offset, length);
        verify();
        recordNs = polledNs;
        exchange.onRecord(record);
        remarks().onRecord(record);
        final SessionSendQueue queue = record.commandLength() < BLOCK + CommandHeaderDecoder.ENCODED_LENGTH ? null
            : queues.get(command.wrap(record.buffer(), record.commandOffset() + BLOCK).session());
        if (queue == null) {
            return;
        }
        if (header.wrap(record.buffer(), record.commandOffset()).templateId() == LogonDecoder.TEMPLATE_ID) {
            onLogon(queue);
        } else if (!queue.isIdle() && isDecision()) {
            queue.onDecided(record.connection(), command.commandNumber(), polledNs);
        }
    }

    /** Whether the record decides its command. One that is refused or repeated gets only a signal. */
    private boolean isDecision() {
        for (events.wrap(record); events.next();) {
            if (events.header().flags().terminal() && events.header().eventNumber() != 0) {
                return true;
            }
        }
        return false;
    }

    /** The chain before the oldest record that a site has is unknown; from the snapshot on it is the snapshot's. */
    private void verify() {
        final boolean isFirst = exchange.sequence() == 0;
        if (isFirst && record.sequence() > snapshotSequence + 1) {
            throw new JournalDiscontinuityException("the sites' journals begin after their snapshot");
        }
        if (!isFirst && !follows(exchange.chain())
            || record.sequence() == snapshotSequence + 1 && !follows(snapshotChain)) {
            throw new JournalDiscontinuityException("record " + record.sequence()
                + " does not follow from those that the gateway has read, so a promotion has lost some of them");
        }
    }

    private boolean follows(final long chain) {
        return Xxh64.hash(record.buffer(), record.offset(), record.length() - RecordLayout.CHECKSUM_LENGTH, chain)
            == record.checksum();
    }

    private void onLogon(final SessionSendQueue queue) {
        for (events.wrap(record); events.next();) {
            if (events.templateId() == LogonAcceptedDecoder.TEMPLATE_ID) {
                queue.onLogon(command.sendTimeNs(), record.connection(), new LogonAcceptedDecoder()
                    .wrapAndApplyHeader(events.buffer(), events.offset(), header).lastCommandNumber());
            } else if (events.templateId() == CommandRefusedDecoder.TEMPLATE_ID) {
                queue.onLogonRefused(command.sendTimeNs(),
                    new CommandRefusedDecoder().wrapAndApplyHeader(events.buffer(), events.offset(), header).reason());
            }
        }
    }

    @Override
    public void onLeader() {
        batch.clear();
        remarks().onLeader();
        queues.values().forEach(SessionSendQueue::unbind);
    }

    @Override
    public void onTrouble(final String reason) {
        final String kind = reason.replaceAll("\\d", "");
        if (!kind.equals(trouble)) {
            trouble = kind;
            messages.accept(reason);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(client);
        if (driver != null) {
            driver.sharedAgentInvoker().invoke();
        }
        CloseHelper.quietCloseAll(aeron, driver, driverDirectory);
    }
}
