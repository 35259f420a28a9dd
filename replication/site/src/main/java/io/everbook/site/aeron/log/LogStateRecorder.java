package io.everbook.site.aeron.log;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.ClusterSessionEncoder;
import io.aeron.cluster.codecs.ConsensusModuleEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.PendingMessageTrackerEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.cluster.service.SnapshotTaker;
import io.everbook.api.EverbookException;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Writes the two snapshot recordings from which Aeron Cluster starts a member. They have the same content and codecs as
 * those of {@code ServiceSnapshotTaker} and {@code ConsensusModuleSnapshotTaker} in 1.51.0.
 *
 * <p>Timers are omitted, because the service sets its timer again in the term that follows each start
 * ({@code DueTimer}). There are no pending service messages (design rule 3). A session's correlation id is omitted,
 * because only the response to its logon uses it. Not thread safe.
 */
public final class LogStateRecorder {
    /** The application version in Aeron's snapshots: Aeron's default. */
    public static final int APP_VERSION = SemanticVersion.compose(0, 0, 1);

    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NO_SERVICE_MESSAGE = Long.MIN_VALUE;

    private final IdleStrategy idle = new BackoffIdleStrategy();
    private final AeronArchive archive;
    private final Aeron aeron;
    private final LogState state;
    private final long term;

    /**
     * Creates a recorder.
     *
     * @param archive to have it recorded by.
     * @param state to record, with its service's snapshot done.
     * @param term of its position.
     */
    LogStateRecorder(final AeronArchive archive, final LogState state, final long term) {
        this.archive = archive;
        aeron = archive.context().aeron();
        this.state = state;
        this.term = term;
    }

    /** Records the service's snapshot. */
    long service() {
        return record(ClusteredServiceContainer.Configuration.snapshotChannel(),
            ClusteredServiceContainer.Configuration.snapshotStreamId(), this::writeService);
    }

    /** Records the consensus module's snapshot. */
    long consensus() {
        return record(ConsensusModule.Configuration.snapshotChannel(),
            ConsensusModule.Configuration.snapshotStreamId(), this::writeConsensus);
    }

    private void writeService(final ExclusivePublication publication) {
        final Taker taker = new Taker(publication);
        taker.begin(ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID);
        state.sessions().forEach(taker::client);
        taker.end(ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID);
        state.service().join().publish(publication, idle);
    }

    private void writeConsensus(final ExclusivePublication publication) {
        final Taker taker = new Taker(publication);
        taker.begin(ConsensusModule.Configuration.SNAPSHOT_TYPE_ID);
        taker.module(state.service().join().nextConnection());
        state.sessions().forEach(taker::session);
        taker.pendingMessages();
        taker.end(ConsensusModule.Configuration.SNAPSHOT_TYPE_ID);
    }

    private long record(final String channel, final int stream, final Consumer<ExclusivePublication> content) {
        try (ExclusivePublication publication = aeron.addExclusivePublication(channel, stream)) {
            final int session = publication.sessionId();
            archive.startRecording(ChannelUri.addSessionId(channel, session), stream, SourceLocation.LOCAL, true);
            final CountersReader counters = aeron.countersReader();
            await(() -> find(counters, session) != CountersReader.NULL_COUNTER_ID);
            final int counter = find(counters, session);
            final long recording = RecordingPos.getRecordingId(counters, counter);
            content.accept(publication);
            await(() -> counters.getCounterValue(counter) >= publication.position());
            return recording;
        }
    }

    private int find(final CountersReader counters, final int session) {
        return RecordingPos.findCounterIdBySession(counters, session, archive.archiveId());
    }

    private void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + LIMIT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new EverbookException("timed out waiting for the archive to record the log's snapshot");
            }
            archive.checkForErrorResponse();
            aeron.conductorAgentInvoker().invoke();
            idle.idle();
        }
        idle.reset();
    }

    /** Encodes the parts of both. */
    private final class Taker extends SnapshotTaker {
        private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        private final MessageHeaderEncoder header = new MessageHeaderEncoder();

        Taker(final ExclusivePublication publication) {
            super(publication, idle, aeron.conductorAgentInvoker());
        }

        void begin(final long type) {
            markBegin(type, state.position(), term, 0, TimeUnit.NANOSECONDS, APP_VERSION);
        }

        void end(final long type) {
            markEnd(type, state.position(), term, 0, TimeUnit.NANOSECONDS, APP_VERSION);
        }

        void client(final ClientSession session) {
            final byte[] principal = session.encodedPrincipal();
            final ClientSessionEncoder encoder = new ClientSessionEncoder().wrapAndApplyHeader(buffer, 0, header)
                .clusterSessionId(session.id())
                .responseStreamId(session.responseStreamId())
                .responseChannel(session.responseChannel())
                .putEncodedPrincipal(principal, 0, principal.length);
            offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
        }

        void session(final ClientSession session) {
            final ClusterSessionEncoder encoder = new ClusterSessionEncoder().wrapAndApplyHeader(buffer, 0, header)
                .clusterSessionId(session.id())
                .correlationId(Aeron.NULL_VALUE)
                .openedLogPosition(state.position())
                .timeOfLastActivity(Aeron.NULL_VALUE)
                .closeReason(CloseReason.NULL_VAL)
                .responseStreamId(session.responseStreamId())
                .responseChannel(session.responseChannel());
            offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
        }

        void module(final long nextConnection) {
            final ConsensusModuleEncoder encoder = new ConsensusModuleEncoder().wrapAndApplyHeader(buffer, 0, header)
                .nextSessionId(nextConnection)
                .nextServiceSessionId(NO_SERVICE_MESSAGE + 1)
                .logServiceSessionId(NO_SERVICE_MESSAGE)
                .pendingMessageCapacity(0);
            offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
        }

        void pendingMessages() {
            final PendingMessageTrackerEncoder encoder =
                new PendingMessageTrackerEncoder().wrapAndApplyHeader(buffer, 0, header)
                    .nextServiceSessionId(NO_SERVICE_MESSAGE + 1)
                    .logServiceSessionId(NO_SERVICE_MESSAGE)
                    .pendingMessageCapacity(0)
                    .serviceId(0);
            offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
        }
    }
}
