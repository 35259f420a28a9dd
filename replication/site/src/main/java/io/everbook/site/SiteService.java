package io.everbook.site;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.internal.Internal;
import io.everbook.client.compact.CommandUnpacker;
import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.Lookahead;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.RecordTooLargeException;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MoveLeaderDecoder;
import io.everbook.protocol.SiteDecreeDecoder;
import io.everbook.protocol.SiteReportDecoder;
import io.everbook.site.access.Principal;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.aeron.log.LogState;
import io.everbook.site.aeron.log.ServiceSnapshot;
import io.everbook.site.generation.Generation;
import io.everbook.site.health.DivergenceWatch;
import io.everbook.site.service.ClientEgress;
import io.everbook.site.service.ClusterSide;
import io.everbook.site.service.ConnectionEnforcer;
import io.everbook.site.service.DueTimer;
import io.everbook.site.service.IdleWork;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.service.SiteRecords;
import io.everbook.site.service.SiteStateUpdater;
import io.everbook.site.service.Terms;
import io.everbook.site.state.CommandTimes;
import io.everbook.site.state.FailureLog;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The exchange as an Aeron clustered service. It turns log entries into records, and the leader sends their events.
 *
 * <p>Every callback catches Throwable, records the sequence, log position and cause, and halts (design rule 4). Aeron
 * has already advanced past the message, so continuing would skip it on this site only. A record depends only on the
 * log, which supplies time, position, connections and terms (rule 2). The service never offers messages to the cluster
 * (rule 3).
 *
 * <p>Each command of a batch becomes an independent record with the message's time and log position. A site that
 * stopped within a batch finds the first records in its journal during replay, and appends the rest.
 *
 * <p>After a planned migration or a promotion has ended the generation, the service ignores the rest of the log, and
 * clients resend those commands to the next generation. All methods run on the service's thread.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use {@link Site} instead.
 *
 * @hidden
 */
public final class SiteService implements ClusteredService {
    /** The id used when Aeron supplies no connection for a message. It is bound to no session. */
    private static final long UNKNOWN_CONNECTION = -1;
    private static final long LOG = 0;

    private final SiteRecords.Factory factory;
    private final SiteState state;
    private final StopPoints stopPoints;
    private final FailureLog failures;
    private final DivergenceWatch divergence;
    private final LogSnapshots snapshots;
    private final LeaderMoves moves;
    private final ClusterSide side;
    private final Halt halt;
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SiteReportDecoder report = new SiteReportDecoder();
    private final CommandUnpacker commands = new CommandUnpacker();
    private final DueTimer timer = new DueTimer();
    private final CommandTimes times;
    private final Terms terms;
    private SiteRecords records;
    private ClientEgress egress;
    private IdleWork idleWork;
    private ConnectionEnforcer enforcer;
    private SiteStateUpdater updater;
    private Cluster cluster;
    private SiteState.Hashed hashed;
    private long nextConnection = 1;

    /**
     * Creates the service.
     *
     * @param factory of the records, called once at start, on the service's thread.
     * @param state kept up to date for other threads.
     * @param stopPoints fault injection points.
     * @param failures where the cause of a halt is recorded.
     * @param divergence compares this site's records with what others report.
     * @param snapshots of the log, when they are due.
     * @param moves observes switchovers.
     * @param side supplies the commit position and the egress.
     * @param halt what ends the process.
     */
    @Internal
    public SiteService(
        final SiteRecords.Factory factory,
        final SiteState state,
        final StopPoints stopPoints,
        final FailureLog failures,
        final DivergenceWatch divergence,
        final LogSnapshots snapshots,
        final LeaderMoves moves,
        final ClusterSide side,
        final Halt halt) {
        this.factory = factory;
        this.state = state;
        this.stopPoints = stopPoints;
        this.failures = failures;
        this.divergence = divergence;
        this.snapshots = snapshots;
        this.moves = moves;
        this.side = side;
        this.halt = halt;
        times = state.times();
        terms = new Terms(state.figures());
        state.figures().add("sitesDiffering", divergence::differing);
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotImage) {
        try {
            cluster = startedCluster;
            final ServiceSnapshot snapshot =
                snapshotImage == null ? null : ServiceSnapshot.read(snapshotImage, cluster.idleStrategy());
            records = factory.open(snapshot);
            if (snapshot != null) {
                nextConnection = snapshot.nextConnection();
                snapshots.isDue(cluster.time());
            }
            updater = new SiteStateUpdater(records, state);
            egress = new ClientEgress(cluster, side, records, state);
            idleWork = new IdleWork(records.engine()::useIdleTime, egress::isCaughtUp);
            enforcer = new ConnectionEnforcer(cluster, records, state, egress::close);
            noteHash(cluster.time());
            publishState();
        } catch (final Throwable ex) {
            fail("start", ex);
        }
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        try {
            final Principal principal = Principal.decode(session.encodedPrincipal());
            nextConnection = Math.max(nextConnection, session.id() + 1);
            process(timestamp, records.commands().opened(session.id(), principal.participant(), principal.key()));
            enforcer.opened(session, timestamp);
            egress.onOpened(session.id());
        } catch (final Throwable ex) {
            fail("the opening of a connection", ex);
        }
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        try {
            egress.onClosing(session.id());
            process(timestamp, records.commands().closed(session.id(), reason(closeReason)));
            egress.onClosed(session.id());
            enforcer.closed(session);
        } catch (final Throwable ex) {
            fail("the closing of a connection", ex);
        }
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
        try {
            final long connection = session == null ? UNKNOWN_CONNECTION : session.id();
            final long before = records.sequence();
            final boolean leads = cluster.role() == Cluster.Role.LEADER;
            commands.wrap(buffer, offset, length, records.engine().logicVersion());
            if (!state.standing().isEnding() && commands.hasSeveral()) {
                loadAhead(records.engine().lookahead());
            }
            while (commands.next()) {
                if (leads) {
                    times.onCommand(timestamp, commands.buffer(), commands.offset(), commands.length());
                }
                process(timestamp, connection, commands.buffer(), commands.offset(),
                    Math.min(commands.length(), SiteConfig.MAX_MESSAGE_LENGTH));
            }
            enforcer.sent(session, (int) (records.sequence() - before), timestamp);
            complete(timestamp);
        } catch (final Throwable ex) {
            fail("a message", ex);
        }
    }

    private void loadAhead(final Lookahead lookahead) {
        while (commands.next()) {
            lookahead.add(commands.buffer(), commands.offset(), commands.length());
        }
        lookahead.load();
        commands.rewind();
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId,
        final long logPosition,
        final long timestamp,
        final long termBaseLogPosition,
        final int leaderMemberId,
        final int logSessionId,
        final TimeUnit timeUnit,
        final int appVersion) {
        try {
            timer.beginTerm(cluster, timestamp);
            terms.onTerm(records.sequence(), records.engine().timeNs(), timestamp,
                cluster.role() == Cluster.Role.LEADER, moves.newest());
            egress.onTerm();
            beginTerm(timestamp, leadershipTermId, leaderMemberId);
            state.leader(leaderMemberId);
            enforcer.termStarted();
        } catch (final Throwable ex) {
            fail("the start of a term", ex);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        try {
            timer.forget();
            process(timestamp, records.commands().timeAdvanced());
        } catch (final Throwable ex) {
            fail("a timer", ex);
        }
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        try {
            if (state.standing().isEnding()) {
                throw new EverbookException("the generation ended before the snapshot was taken; restart the site");
            }
            final ServiceSnapshot snapshot = records.snapshot(cluster.logPosition(), nextConnection);
            snapshot.publish(snapshotPublication, cluster.idleStrategy());
            snapshots.isDue(cluster.time());
        } catch (final Throwable ex) {
            fail("a snapshot", ex);
        }
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        try {
            egress.onRoleChange(newRole);
        } catch (final Throwable ex) {
            fail("a change of role", ex);
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        if (egress != null) {
            egress.preconnect(nowNs);
            state.applied(cluster.logPosition(), nowNs);
        }
        // Another thread takes the engine over when the generation ends.
        if (records == null || state.standing().isEnding()) {
            return 0;
        }
        try {
            idleWork.poll(records.sequence(), nowNs);
        } catch (final Throwable ex) {
            fail("idle work", ex);
        }
        return state.pollReads(records.engine());
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster) {
        try {
            if (records != null && !state.standing().isEnding()) {
                records.close();
                records = null;
            }
        } catch (final Throwable ex) {
            fail("the shutdown", ex);
        }
    }

    /**
     * A generation's first record repeats the last timestamp, so that no auction ends before an outage halts it. The
     * old connections are then closed, with time to reconnect after a planned migration or a cold start.
     */
    private void beginTerm(final long timestamp, final long term, final int leader) {
        final Generation generation = state.standing().generation();
        final MatchingEngine engine = records.engine();
        final boolean isFirst = Epoch.generation(engine.epoch()) < generation.number();
        if (isFirst) {
            final DirectBuffer started = generation.command(records.partition());
            process(engine.timeNs(), LOG, started, 0, started.capacity());
        }
        final CloseReason why = generation.isPlanned() ? CloseReason.TIMEOUT : CloseReason.SERVICE_ACTION;
        IntStream.range(0, isFirst ? engine.connections() : 0).mapToObj(engine::connectionAt).toList().forEach(id ->
            process(timestamp, LOG, records.commands().buffer(), 0, records.commands().closed(id, reason(why))));
        process(timestamp, records.commands().termStarted(Epoch.of(generation.number(), term), leader));
    }

    /** A log event may close a connection, so its pending events are sent first. */
    private void process(final long timestamp, final int length) {
        egress.flush();
        process(timestamp, LOG, records.commands().buffer(), 0, length);
        complete(timestamp);
    }

    private void process(
        final long timestamp, final long connection, final DirectBuffer buffer, final int offset, final int length) {
        if (state.standing().isEnding()) {
            return;
        }
        final long executionId = records.engine().nextExecutionId();
        decide(timestamp, enforcer.origin(connection, buffer, offset, length), buffer, offset, length);
        divergence.applied(records.sequence(), records.chain());
        enforcer.refreshKeys();
        egress.onDecided(length);
        final int taken = records.engine().templateTaken();
        if (cluster.role() == Cluster.Role.LEADER) {
            if (records.engine().nextExecutionId() != executionId) {
                stopPoints.reached(StopPoint.AFTER_COMMIT_BEFORE_EGRESS, records.sequence());
            }
            egress.publish(connection, buffer, offset, length);
            if (taken == SiteDecreeDecoder.TEMPLATE_ID && records.engine().outage().nextGeneration() != 0) {
                egress.redirect();
            }
        }
        updater.onApplied(buffer, offset);
        if (taken == LeaderMoveDecoder.TEMPLATE_ID && isMoved(timestamp, buffer, offset)) {
            return;
        }
        if (taken == MoveLeaderDecoder.TEMPLATE_ID) {
            moves.onAsked(records.events(), records.sequence(), timestamp, buffer, offset);
        }
        if (taken == SiteReportDecoder.TEMPLATE_ID) {
            divergence.onReport(
                report.wrapAndApplyHeader(buffer, offset, messageHeader), timestamp, state.leader());
        } else {
            state.lastWork(records.sequence());
        }
    }

    /** Runs once per message, however many commands it contained. */
    private void complete(final long timestamp) {
        if (state.standing().isEnding()) {
            publishState();
            return;
        }
        noteHash(timestamp);
        if (cluster.role() == Cluster.Role.LEADER) {
            egress.flushIfCaughtUp();
        }
        if (snapshots.isDue(timestamp)) {
            snapshots.take(records.sequence(),
                new LogState(cluster.logPosition(), timestamp, List.copyOf(cluster.clientSessions()),
                    records.snapshotBeside(cluster.logPosition(), nextConnection)));
        }
        final long dueNs = DueTimer.dueNs(records.engine(), timestamp);
        state.workDue(dueNs <= timestamp);
        timer.setTo(cluster, Math.min(dueNs, snapshots.dueNs(state.lastWork())));
        publishState();
    }

    private void decide(
        final long timestamp, final long connection, final DirectBuffer buffer, final int offset, final int length) {
        try {
            records.process(timestamp, cluster.logPosition(), connection, buffer, offset, length);
        } catch (final RuntimeException ex) {
            if (ex instanceof EverbookException && !(ex instanceof RecordTooLargeException)) {
                throw ex;
            }
            throw new EverbookException(Category.FATAL,
                "the command at sequence " + records.sequence() + " could not be decided: " + ex
                + ". If every site halts at this command, quarantine it on every site and restart them: everbook"
                + " quarantine --config FILE --sequence " + records.sequence() + " --reason TEXT", ex);
        }
    }

    /** Clients are asked to pause only after the events of earlier commands have been sent. */
    private boolean isMoved(final long timestamp, final DirectBuffer buffer, final int offset) {
        egress.flush();
        final boolean needsApproval = state.keyring().view().approvals().contains(MoveLeaderDecoder.TEMPLATE_ID);
        return moves.onApplied(
            cluster, egress.streams(), records.sequence(), timestamp, buffer, offset, needsApproval);
    }

    /** Engine snapshots complete on another thread. */
    private void noteHash(final long timeNs) {
        final SiteState.Hashed newest = state.hashed();
        if (newest != hashed) {
            hashed = newest;
            divergence.hashed(newest.sequence(), newest.fullHash(), timeNs);
        }
    }

    private void publishState() {
        updater.publish(cluster.logPosition());
    }

    private void fail(final String where, final Throwable cause) {
        final long sequence = records == null ? 0 : records.sequence();
        try {
            failures.record(where, sequence, cluster.logPosition(), cause);
        } finally {
            halt.halt(1, cause);
        }
    }

    private static io.everbook.protocol.CloseReason reason(final CloseReason reason) {
        return switch (reason) {
            case CLIENT_ACTION -> io.everbook.protocol.CloseReason.CLIENT_ACTION;
            case SERVICE_ACTION -> io.everbook.protocol.CloseReason.SERVICE_ACTION;
            case TIMEOUT -> io.everbook.protocol.CloseReason.TIMEOUT;
            default -> io.everbook.protocol.CloseReason.UNKNOWN;
        };
    }
}
