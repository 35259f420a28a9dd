package io.everbook.testkit.bench.cluster;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.everbook.site.state.RoleProbe;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The baseline clustered service, which responds to each request with the requested number of bytes. Like the exchange,
 * it batches each connection's responses while more of the log is committed, and drops a message that it cannot send.
 */
final class EchoService implements ClusteredService {
    private final Long2ObjectHashMap<EchoBatch> batches = new Long2ObjectHashMap<>();
    private final Consumer<ClientSession> flusher = this::flush;
    private final int mtu;
    private final Runnable onTerm;
    private Cluster cluster;
    private RoleProbe probe;

    /**
     * Creates the service.
     *
     * @param mtu the MTU of the responses.
     * @param onTerm called on the service thread for each new leadership term.
     */
    EchoService(final int mtu, final Runnable onTerm) {
        this.mtu = mtu;
        this.onTerm = onTerm;
    }

    boolean isLeader() {
        return cluster.role() == Cluster.Role.LEADER;
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotImage) {
        cluster = startedCluster;
        probe = new RoleProbe(cluster.aeron().countersReader());
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
        if (!isLeader()) {
            return;
        }
        final EchoBatch batch = batches.get(session.id());
        for (int at = offset; at < offset + length; at += EchoBatch.entryLength(buffer, at)) {
            final int responseLength = EchoBatch.responseLength(buffer, at);
            if (!batch.fits(responseLength)) {
                flush(session);
            }
            batch.add(responseLength, 0, EchoBatch.number(buffer, at));
        }
        // At the end of a term buffer, the last committed bytes may be padding instead of a message.
        final long committed = probe.commitPosition();
        if (cluster.logPosition() >= committed || committed % LogBufferDescriptor.TERM_MIN_LENGTH == 0) {
            cluster.forEachClientSession(flusher);
        }
    }

    private void flush(final ClientSession session) {
        final EchoBatch batch = batches.get(session.id());
        if (batch.length() > 0 && session.offer(batch.buffer(), 0, batch.length()) == Publication.ADMIN_ACTION) {
            session.offer(batch.buffer(), 0, batch.length());
        }
        batch.clear();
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
        onTerm.run();
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        batches.put(session.id(), new EchoBatch(mtu));
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        batches.remove(session.id());
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster) {
    }
}
