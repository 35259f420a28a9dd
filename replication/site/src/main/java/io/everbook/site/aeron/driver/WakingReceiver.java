package io.everbook.site.aeron.driver;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.site.aeron.idle.SocketSleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.aeron.validation.ConsensusStream;
import io.everbook.site.replication.ReplicationAgent;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.util.Optional;

import static io.aeron.cluster.ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
import static io.aeron.cluster.ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;
import static io.aeron.cluster.client.AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT;

/** A receive endpoint whose sockets wake the media driver when a packet arrives. Used by the driver's thread. */
class WakingReceiver extends DatagramReceiver {
    private final Optional<SocketSleeper> sleeper;

    WakingReceiver(
        final ConnectionOwners owners,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(owners, channel, dispatcher, status, context);
        sleeper = SocketSleeper.of(context);
    }

    @Override
    public void openChannel() {
        super.openChannel();
        if (!hasDestinationControl()) {
            sleeper.ifPresent(driver -> driver.listen(receiveDatagramChannel));
        }
    }

    @Override
    public int addDestination(final ReceiveDestinationTransport transport) {
        sleeper.ifPresent(driver -> driver.listen(transport.receiveDatagramChannel()));
        return super.addDestination(transport);
    }

    @Override
    public void removeDestination(final int transportIndex) {
        sleeper.ifPresent(driver -> driver.forget(destination(transportIndex).receiveDatagramChannel()));
        super.removeDestination(transportIndex);
    }

    @Override
    public void close() {
        super.close();
        sleeper.ifPresent(SocketSleeper::release);
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        if (!DataHeaderFlyweight.isHeartbeat(buffer, length)) {
            sleeper.ifPresent(driver -> driver.onNews(readers(header.streamId())));
        }
        return super.onDataPacket(header, buffer, length, source, transport);
    }

    /** The archive must record the log before other components read it. */
    private static int readers(final int stream) {
        return switch (ConsensusStream.plain(stream)) {
            case INGRESS_STREAM_ID_DEFAULT, CONSENSUS_STREAM_ID_DEFAULT -> ThreadWaker.CONSENSUS;
            case LOG_STREAM_ID_DEFAULT -> ThreadWaker.ARCHIVE;
            case ReplicationAgent.BEACONS -> ThreadWaker.REPLICATION;
            case ReplicationAgent.RECORDS -> ThreadWaker.DUTIES;
            default -> ThreadWaker.ALL;
        };
    }

    /** A stream begins. */
    @Override
    public void onSetupMessage(
        final SetupFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        sleeper.ifPresent(driver -> driver.onNews(ThreadWaker.ALL));
        super.onSetupMessage(header, buffer, length, source, transport);
    }
}
