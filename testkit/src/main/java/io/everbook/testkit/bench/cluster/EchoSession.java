package io.everbook.testkit.bench.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.everbook.api.EverbookException;
import io.everbook.client.connection.Mtu;
import io.everbook.testkit.bench.support.Script;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/**
 * A connection to the echo through Aeron Cluster's own client. It sends batches, and performs no recovery: a dropped
 * message or a leader change ends the measurement.
 */
final class EchoSession implements LoadSession, EgressListener {
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private final AeronCluster cluster;
    private final MessageSizes sizes;
    private final EchoBatch batch;
    private int place;
    private long submitted;
    private long answered;

    /** Connects. The session with this index sends the same part of the sample as the exchange's session would. */
    EchoSession(final AeronCluster.Context context, final int mtu, final MessageSizes sizes, final int index) {
        this.sizes = sizes;
        place = index;
        batch = new EchoBatch(mtu);
        cluster = AeronCluster.connect(context
            .ingressChannel("aeron:udp?term-length=1m|mtu=" + Mtu.aligned(mtu))
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
            .messageTimeoutNs(CONNECT_TIMEOUT_NS)
            .egressListener(this));
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean submit() {
        final int length = sizes.commands()[place];
        if (submitted - answered >= WINDOW || !batch.fits(length) && !flush()) {
            return false;
        }
        batch.add(length, sizes.responses()[place], submitted++);
        place = (place + Script.SESSIONS) % sizes.commands().length;
        return true;
    }

    @Override
    public int poll() {
        if (cluster.isClosed()) {
            throw new ElectionException("no leader was elected in time, and the connection is closed");
        }
        return cluster.pollEgress() + (flush() ? 1 : 0);
    }

    private boolean flush() {
        if (batch.length() == 0 || cluster.offer(batch.buffer(), 0, batch.length()) < 0) {
            return false;
        }
        batch.clear();
        return true;
    }

    @Override
    public long answered() {
        return answered;
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
        for (int at = offset; at < offset + length; at += EchoBatch.entryLength(buffer, at)) {
            if (EchoBatch.number(buffer, at) != answered) {
                throw new EverbookException(
                    "echo response " + answered + " was dropped; received " + EchoBatch.number(buffer, at));
            }
            answered++;
        }
    }

    @Override
    public void onNewLeader(
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final String ingressEndpoints) {
        throw new ElectionException("member " + leaderMemberId + " leads");
    }

    @Override
    public void close() {
        cluster.close();
    }
}
