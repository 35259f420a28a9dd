package io.everbook.site.validation;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class FrameGuardTest {
    private static final int WHOLE = 0xC0;
    private static final int BEGIN = 0x80;

    private final GuardedTerm term = new GuardedTerm();

    @Test
    void shouldLetThroughWhatClientsSend() {
        final byte[] connect = connect("aeron:udp?endpoint=10.0.0.1:1", 3);
        final byte[] command = command(100);

        assertThat(term.receive(GuardedTerm.frame(0, WHOLE, connect))).isTrue();
        assertThat(term.receive(GuardedTerm.frame(128, WHOLE, command))).isTrue();
        assertThat(term.receive(GuardedTerm.frame(128, WHOLE, command))).as("sent again").isTrue();
        assertThat(term.read(0)).containsExactly(connect, command);
    }

    @Test
    void shouldPassOverAMessageThatClaimsMoreThanCameAndGoOnBehindIt() {
        final byte[] logon = connect("aeron:udp?endpoint=10.0.0.1:1", Integer.MAX_VALUE);
        final byte[] next = command(8);

        assertThat(term.receive(GuardedTerm.frame(0, WHOLE, logon))).isTrue();
        assertThat(term.receive(GuardedTerm.frame(128, WHOLE, next))).isTrue();
        assertThat(term.read(0)).containsExactly(next);
    }

    @Test
    void shouldPassOverALogonWhoseAnswersWouldTakeGigabytes() {
        assertThat(SessionMessages.isModest("aeron:udp?term-length=64k|endpoint=10.0.0.1:1")).isTrue();
        for (final String channel : new String[] {"aeron:udp?term-length=1g|endpoint=10.0.0.1:1",
            "aeron:ipc?linger=10000s", "aeron:ipc?sparse=false", "aeron:udp?term-length=many", "http"}) {
            assertThat(SessionMessages.isModest(channel)).as(channel).isFalse();
        }
    }

    @Test
    void shouldDropAPacketThatLiesAcrossOthers() {
        final byte[] message = command(32);
        final byte[] inside = command(64 + 128);
        System.arraycopy(GuardedTerm.frame(96, WHOLE, new byte[0]), 0, inside, 64, 32);

        assertThat(term.receive(GuardedTerm.frame(96, WHOLE, inside))).isTrue();
        assertThat(term.receive(GuardedTerm.frame(0, WHOLE, command(96)))).as("into the next").isFalse();
        assertThat(term.receive(GuardedTerm.frame(192, WHOLE, message))).as("within another").isFalse();
        assertThat(term.receive(GuardedTerm.frame(96, WHOLE, message))).as("shorter").isFalse();
        assertThat(term.receive(GuardedTerm.frame(0, WHOLE, message))).as("in the gap").isTrue();
        assertThat(term.read(0)).containsExactly(message, inside);
    }

    @Test
    void shouldDropAPacketThatIsNoRowOfFrames() {
        final byte[] packet = GuardedTerm.frame(64, WHOLE, command(64));
        final UnsafeBuffer buffer = new UnsafeBuffer(packet);

        assertThat(term.receive(Arrays.copyOf(packet, packet.length - 1))).as("cut off").isFalse();
        for (final int length : new int[] {0, -1, 31, packet.length + 1, Integer.MAX_VALUE}) {
            buffer.putInt(0, length);
            assertThat(term.receive(packet)).as("length %s", length).isFalse();
        }
        buffer.putInt(0, packet.length);
        for (final int offset : new int[] {-32, 1, 65, GuardedTerm.TERM_LENGTH / 2 - 33}) {
            buffer.putInt(8, offset);
            assertThat(term.receive(packet)).as("offset %s", offset).isFalse();
        }
        assertThat(term.read(0)).isEmpty();
    }

    @Test
    void shouldPassOverAMessageThatNeverEnds() {
        final byte[] part = command(1_300);
        int offset = 0;
        for (int i = 0; i < 22; i++) {
            final byte[] packet = GuardedTerm.frame(offset, i == 0 ? BEGIN : 0, part);
            assertThat(term.receive(packet)).isTrue();
            offset += packet.length;
        }
        assertThat(term.read(0)).hasSize(6);
    }

    @Test
    void shouldPassOverWhatIsSaidForTheConnectionOfSomebodyElse() throws UnknownHostException {
        final Speakers speakers = new Speakers();
        final Map<Long, InetAddress> found = new HashMap<>();
        found.put(1L, InetAddress.getByName("10.0.0.1"));
        found.put(2L, InetAddress.getLoopbackAddress());
        found.put(3L, null);
        speakers.begin(found);
        speakers.open(4, GuardedTerm.SESSION);
        speakers.open(5, GuardedTerm.SESSION + 1);
        speakers.open(6, null);
        final GuardedTerm guarded = new GuardedTerm(speakers);
        for (int connection = 0; connection <= 7; connection++) {
            assertThat(guarded.receive(GuardedTerm.frame(64 * connection, WHOLE, keepAlive(connection)))).isTrue();
        }

        assertThat(guarded.read(0)).containsExactly(keepAlive(2), keepAlive(3), keepAlive(4), keepAlive(6));
        assertThat(guarded.foreign()).as("but those that aren't open").isEqualTo(2);
    }

    @Test
    void shouldNotHearAConnectionsImageFromAnotherAddress() throws UnknownHostException {
        final Speakers speakers = new Speakers();
        speakers.open(1, 77);

        assertThat(speakers.judge(1, 77, InetAddress.getByName("10.0.0.1"))).isEqualTo(Speakers.Verdict.OWN);
        assertThat(speakers.judge(1, 77, InetAddress.getByName("10.0.0.2"))).isEqualTo(Speakers.Verdict.FOREIGN);
    }

    @Test
    void shouldForgetConnectionsThatAreGone() {
        final Speakers speakers = new Speakers();
        speakers.open(1, 1);
        speakers.open(2, 1);
        speakers.keep(connection -> connection == 2);

        assertThat(speakers.size()).isEqualTo(1);
        assertThat(speakers.judge(2, 1, InetAddress.getLoopbackAddress())).isEqualTo(Speakers.Verdict.OWN);
    }

    private static byte[] command(final int length) {
        final byte[] bytes = new byte[AeronCluster.SESSION_HEADER_LENGTH + length];
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder());
        return bytes;
    }

    private static byte[] keepAlive(final long connection) {
        final byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + SessionKeepAliveEncoder.BLOCK_LENGTH];
        new SessionKeepAliveEncoder().wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder())
            .clusterSessionId(connection);
        return bytes;
    }

    private static byte[] connect(final String channel, final int credentials) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
        final SessionConnectRequestEncoder encoder = new SessionConnectRequestEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).responseChannel(channel);
        final int claimed = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
        encoder.putEncodedCredentials(new byte[3], 0, 3).clientInfo("");
        buffer.putInt(claimed, credentials);
        return Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }
}
