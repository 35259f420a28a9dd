package io.everbook.exchange;

import io.aeron.Aeron;
import io.everbook.api.Epoch;
import io.everbook.api.JournalRecord;
import io.everbook.api.NotTakenException;
import io.everbook.api.ParticipantKey;
import io.everbook.api.TradingSession;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.aeron.driver.InquiryClient;
import io.everbook.site.aeron.idle.ParkingSleeper;
import io.everbook.site.aeron.idle.Sleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * The thread that connects the application to its own site. It watches the site's role, sends the commands of the
 * {@link LocalSession}s while the site leads, and passes them the journal's records.
 */
final class SiteAgent implements AutoCloseable {
    private static final int RECORDS_PER_CYCLE = 256;
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long UNSENT_NS = TimeUnit.MICROSECONDS.toNanos(100);
    /** The longest pause for a switchover, as for any other client. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(2);

    private final ManyToOneConcurrentArrayQueue<PendingCommand> submitted =
        new ManyToOneConcurrentArrayQueue<>(Backend.MAX_WAITING);
    private final Int2ObjectHashMap<LocalSession> sessions = new Int2ObjectHashMap<>();
    private final Set<LocalSession> busy = new LinkedHashSet<>();
    private final Int2ObjectHashMap<LocalConnection> connections = new Int2ObjectHashMap<>();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final CommandHeaderDecoder commandHeader = new CommandHeaderDecoder();
    private final Thread thread = new Thread(this::run, "everbook-commands");
    private final SiteResources site;
    private final SiteState state;
    private final Backend.Listener listener;
    private final Sleeper sleeper;
    private Aeron aeron;
    private RoleProbe probe;
    private JournalReader journal;
    private long epoch = -1;
    private long checkNs = System.nanoTime();
    private long pauseEndNs = checkNs;
    private int lastRole = -1;
    private int lastLeaderId;
    private boolean wasFollowing;

    private volatile boolean isActive;
    /** Why this instance is passive, or null while it is active or may be about to be. */
    private volatile String passive;
    private volatile String leader;
    /** The sequence that the engine must have reached before it is read; -1 until the site has caught up once. */
    private volatile long requiredSequence = -1;
    private volatile long closeNs;
    private volatile boolean isClosing;
    private volatile boolean hasEnded;

    SiteAgent(final SiteResources site, final Backend.Listener listener) {
        this.site = site;
        this.listener = listener;
        state = site.state;
        sleeper = site.waker.add(new ParkingSleeper(site.waker, ThreadWaker.APPLICATION, () -> ThreadWaker.DRIVER));
    }

    void start() {
        thread.start();
    }

    /** Queues a command, from any thread. The caller limits their number to the queue's capacity. */
    void submit(final PendingCommand command) {
        submitted.add(command);
        site.waker.ring(null, ThreadWaker.APPLICATION);
        if (hasEnded) {
            refuseSubmitted();
        }
    }

    /** Returns why no command is taken now, or null if commands are taken. */
    NotTakenException refusal() {
        final String reason = passive;
        return isClosing || hasEnded ? closed()
            : reason == null ? null : new NotTakenException(TradingSession.NOT_CONNECTED, "not accepted: " + reason);
    }

    boolean isActive() {
        return isActive;
    }

    Optional<String> leader() {
        return Optional.ofNullable(leader);
    }

    /** Whether an engine is neither replaying its past nor behind an outcome that the application has received. */
    boolean isCurrent(final MatchingEngine engine) {
        final long required = requiredSequence;
        return required >= 0 && engine.sequence() >= required;
    }

    String whyNotReady() {
        if (site.halt.hasFailed()) {
            return "the site has failed: " + site.halt.failure().toCompletableFuture().join();
        }
        final String reason = state.outage().isEmpty() ? state.notReady() : "it is waiting for " + state.outage();
        return isClosing || site.isClosing() ? "the exchange is closed"
            : reason.isEmpty() ? "there was no response within exchange.timeoutMs" : "it is not ready: " + reason;
    }

    private void run() {
        try {
            aeron = InquiryClient.connect(site.config.aeronDirectory(), "application", site.halt);
            probe = new RoleProbe(aeron.countersReader());
            while (!site.isClosing() && !(isClosing && (isDrained() || System.nanoTime() - closeNs > DRAIN_NS))) {
                idle(doWork(System.nanoTime()));
            }
        } catch (final Throwable ex) {
            site.fail("the application's connection to the site failed: " + ex);
        } finally {
            end();
        }
    }

    /** Nothing wakes this thread when a connection has opened or has room again. */
    private void idle(final int work) {
        if (work == 0 && isActive && busy.stream().anyMatch(LocalSession::hasUnsent)) {
            site.waker.ring(sleeper, ThreadWaker.DRIVER);
            LockSupport.parkNanos(UNSENT_NS);
        } else {
            sleeper.idle(work);
        }
    }

    private boolean isDrained() {
        return submitted.isEmpty() && busy.isEmpty();
    }

    private int doWork(final long nowNs) {
        int work = aeron.conductorAgentInvoker().invoke() + submitted.drain(this::queue) + readJournal(nowNs);
        updateRole();
        for (final LocalConnection connection : connections.values()) {
            connection.poll(nowNs, isActive);
        }
        final NotTakenException refusal = passive == null || busy.isEmpty() ? null : refusal();
        for (final LocalSession session : busy) {
            if (refusal != null) {
                session.refuse(refusal);
            } else if (isActive && nowNs - pauseEndNs >= 0) {
                work += send(session, nowNs);
            }
        }
        if (nowNs - checkNs >= CHECK_NS) {
            checkNs = nowNs;
            // A superseded site receives no more records, so its commands stay in doubt.
            giveUp(command -> nowNs - command.deadlineNs > 0 || state.standing().state().isFinal(),
                TradingSession.NOT_CONNECTED);
        }
        busy.removeIf(LocalSession::isIdle);
        state.isAwaited(!busy.isEmpty());
        return work;
    }

    private void queue(final PendingCommand command) {
        final LocalSession session = sessions.computeIfAbsent(command.session,
            id -> new LocalSession(id, command.participant, site.config.engine().partition()));
        session.add(command);
        busy.add(session);
    }

    private int send(final LocalSession session, final long nowNs) {
        if (!state.keyring().holds(ParticipantKey.configured(session.participant()), 0)) {
            session.refuse(new NotTakenException(TradingSession.CLOSED, "not accepted: the key 'auth' of participant "
                + session.participant() + " is revoked, so its sessions need a client with a key from the log"));
            return 0;
        }
        final LocalConnection connection = connections.computeIfAbsent(session.participant(),
            participant -> new LocalConnection(site, aeron, participant));
        return connection.binding() != null && connection.binding().epoch() == epoch
            ? session.send(connection, nowNs) : 0;
    }

    /** A leader has applied every acknowledged command once it has applied the start of its own term. */
    private void updateRole() {
        final int role = probe.role(state.standing());
        final int leaderId = state.leader();
        final boolean leads = role == Beacon.LEADER && leaderId == site.config.member() && state.standing().isOpen()
            && !state.firstStart().isWaiting() && !state.standing().state().isFinal();
        final boolean follows = role == Beacon.FOLLOWER && probe.isSettled() && leaderId >= 0
            && leaderId != site.config.member();
        if (requiredSequence < 0 && (leads || state.caughtUp())) {
            requiredSequence = state.read().sequence();
        }
        if (leads != isActive || role != lastRole || follows != wasFollowing || leaderId != lastLeaderId) {
            lastRole = role;
            wasFollowing = follows;
            lastLeaderId = leaderId;
            onRole(role, leads, follows);
        }
    }

    private void onRole(final int role, final boolean leads, final boolean follows) {
        leader = leads || follows ? site.roster().name(lastLeaderId) : null;
        final String name = "site " + site.config.name();
        passive = follows ? name + " is passive; the leader is " + leader
            : role == Beacon.STANDBY ? name + " is passive, because it is a standby or is catching up"
            : role == Beacon.SUPERSEDED ? name + " is superseded or removed" : null;
        if (passive != null) {
            closeConnections();
        }
        if (leads && journal == null) {
            final SiteState.Moment now = state.read();
            journal = JournalReader.open(site.directory.journal()).withoutChecksums();
            journal.seek(now.sequence() + 1);
            epoch = now.epoch();
        }
        isActive = leads;
        listener.onRole(leads);
    }

    private int readJournal(final long nowNs) {
        int count = 0;
        for (JournalRecord record; journal != null && count < RECORDS_PER_CYCLE && (record = journal.next()) != null;) {
            onRecord(record, nowNs);
            count++;
        }
        if (journal != null && passive != null && busy.isEmpty()) {
            journal.close();
            journal = null;
        }
        return count;
    }

    private void onRecord(final JournalRecord record, final long nowNs) {
        if (record.epoch() != epoch) {
            onEpoch(record.epoch(), nowNs);
        }
        if (record.commandLength() < MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        final int template = messageHeader.wrap(record.buffer(), record.commandOffset()).templateId();
        commandHeader.wrap(record.buffer(), record.commandOffset() + MessageHeaderDecoder.ENCODED_LENGTH);
        final LocalSession session = sessions.get(commandHeader.session());
        if (session != null) {
            requiredSequence = record.sequence();
            session.onRecord(record, template, commandHeader, nowNs);
        } else if (template == LeaderMoveDecoder.TEMPLATE_ID && record.eventCount() == 0 && new LeaderMoveDecoder()
            .wrapAndApplyHeader(record.buffer(), record.commandOffset(), messageHeader).step() == LeaderMoves.BEGUN) {
            pauseEndNs = nowNs + PAUSE_NS;
        }
    }

    /** A promotion can lose the cancellation of a request, so no command is carried over one. */
    private void onEpoch(final long next, final long nowNs) {
        final boolean isPromotion =
            Epoch.generation(next) != Epoch.generation(epoch) && !state.standing().generation().isPlanned();
        epoch = next;
        pauseEndNs = nowNs;
        for (final LocalSession session : busy) {
            session.onEpoch(next);
            if (isPromotion) {
                session.refuse(new NotTakenException(TradingSession.NOT_CONNECTED,
                    "not accepted: a promotion has ended the generation in which it was submitted"));
            }
        }
    }

    private void giveUp(final Predicate<PendingCommand> isSelected, final long code) {
        final String reason = busy.isEmpty() ? "" : "site " + site.config.name() + " cannot serve: " + whyNotReady();
        busy.forEach(session -> session.giveUp(isSelected, code, reason));
    }

    private void end() {
        isActive = false;
        leader = null;
        hasEnded = true;
        state.isAwaited(false);
        try {
            refuseSubmitted();
            giveUp(command -> true, TradingSession.CLOSED);
        } finally {
            CloseHelper.quietCloseAll(this::closeConnections, journal, aeron);
            listener.onRole(false);
        }
    }

    private void closeConnections() {
        CloseHelper.quietCloseAll(connections.values());
        connections.clear();
    }

    private synchronized void refuseSubmitted() {
        submitted.drain(command -> command.complete(null, closed()));
    }

    private NotTakenException closed() {
        return new NotTakenException(TradingSession.CLOSED, "not accepted: " + whyNotReady());
    }

    @Override
    public void close() {
        if (!isClosing) {
            closeNs = System.nanoTime();
            isClosing = true;
        }
        LockSupport.unpark(thread);
        CloseHelper.quietClose(thread::join);
    }
}
