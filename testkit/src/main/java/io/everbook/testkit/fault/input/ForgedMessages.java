package io.everbook.testkit.fault.input;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.SessionCloseRequestEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.everbook.api.DefineParticipant;
import io.everbook.engine.Genesis;
import io.everbook.site.SiteMember;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Sends a test site well-formed messages with a forged sender: commands and close requests for other connections, and a
 * member's vote request. Not thread-safe.
 */
final class ForgedMessages implements AutoCloseable {
    private static final int WHOLE = 0xC0;
    private static final int CONNECTIONS = 24;
    private static final int TERMS = 3;

    private final UnsafeBuffer packet = new UnsafeBuffer(ByteBuffer.allocateDirect(1 << 12));
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[1 << 10]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SplittableRandom random;
    private final SiteMember site;
    private final ForgedStream ingress;
    private final ForgedStream consensus;
    private final DatagramChannel channel;

    ForgedMessages(final SiteMember site, final String from, final long seed) throws IOException {
        this.site = site;
        random = new SplittableRandom(seed + site.id());
        ingress = new ForgedStream(SitePort.INGRESS.stream, random);
        consensus = new ForgedStream(SitePort.CONSENSUS.stream, random);
        channel = DatagramChannel.open().bind(new InetSocketAddress(from, 0));
        channel.configureBlocking(false);
    }

    /** Sends one message to each of the two ports. Terms and connection ids count up from 0, so many are valid. */
    void send() throws IOException {
        while (channel.receive(packet.byteBuffer().clear()) != null) {
            ingress.onStatus(packet.byteBuffer().flip());
            consensus.onStatus(packet.byteBuffer());
        }
        send(SitePort.INGRESS, ingress, random.nextInt(8) == 0 ? close(random.nextInt(CONNECTIONS)) : command());
        send(SitePort.CONSENSUS, consensus, new RequestVoteEncoder().wrapAndApplyHeader(message, 0, header)
            .logLeadershipTermId(UnauthenticatedSender.TERM - 1).logPosition(1L << 40)
                .candidateTermId(UnauthenticatedSender.TERM)
            .candidateMemberId(site.id() == 0 ? 1 : 0)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION).limit());
    }

    private int command() {
        final int start = new SessionMessageHeaderEncoder().wrapAndApplyHeader(message, 0, header)
            .leadershipTermId(random.nextInt(TERMS)).clusterSessionId(random.nextInt(CONNECTIONS)).limit();
        return start + new DefineParticipant().participant(Integer.MAX_VALUE)
            .encode(message, start, 1, Genesis.OPERATOR_SESSION, random.nextInt(1, 400), 0);
    }

    private int close(final long connection) {
        return new SessionCloseRequestEncoder().wrapAndApplyHeader(message, 0, header)
            .leadershipTermId(random.nextInt(TERMS)).clusterSessionId(connection).limit();
    }

    private void send(final SitePort port, final ForgedStream stream, final int length) throws IOException {
        final ByteBuffer bytes = packet.byteBuffer().clear();
        channel.send(bytes.limit(stream.write(packet, Arrays.copyOf(message.byteArray(), length), WHOLE)),
            port.of(site));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
