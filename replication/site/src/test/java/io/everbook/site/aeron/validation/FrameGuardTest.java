package io.everbook.site.aeron.validation;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.everbook.site.replication.ReplicationAgent;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

    @ParameterizedTest
    @ValueSource(strings = {"aeron:ipc", "aeron:ipc?endpoint=10.0.0.1:1", "aeron-spy:aeron:udp?endpoint=10.0.0.1:1",
        "aeron:udp?endpoint=224.0.1.1:1", "aeron:udp?control-mode=manual", "aeron:udp?endpoint=name:1", "http", ""})
    void shouldSkipALogonWithoutAUnicastEndpoint(final String channel) {
        assertThat(term.receive(GuardedTerm.frame(0, WHOLE, connect(channel, 3)))).isTrue();

        assertThat(term.read(0)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"term-length=1g", "term-length=many", "term-length=", "linger=10000s", "sparse=false",
        "sparse=no", "tags=1,2", "control=10.0.0.2:1", "session-id=tag:1", "so-sndbuf=1g"})
    void shouldSkipALogonThatConfiguresTheDriver(final String parameter) {
        shouldSkipALogonWithoutAUnicastEndpoint("aeron:udp?endpoint=10.0.0.1:1|" + parameter);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, ReplicationAgent.BEACONS, ReplicationAgent.RECORDS, 100, 101, 108, 65_644})
    void shouldRespondOnNoStreamOfTheSites(final int stream) {
        final String channel = "aeron:udp?endpoint=10.0.0.1:1";
        final byte[] logon = connect(channel, 3);
        new SessionConnectRequestEncoder().wrap(new UnsafeBuffer(logon), MessageHeaderEncoder.ENCODED_LENGTH)
            .responseStreamId(stream);

        assertThat(term.receive(GuardedTerm.frame(0, WHOLE, logon))).isTrue();

        assertThat(term.read(0)).isEmpty();
        assertThatThrownBy(() -> ResponseChannels.reduce(channel, stream)).hasMessageContaining("stream " + stream);
    }

    @Test
    void shouldDropAPacketForTheImageOfAnotherSocket() {
        assertThat(term.receive(GuardedTerm.frame(0, WHOLE, keepAlive(1)))).isTrue();

        assertThat(term.receive(GuardedTerm.frame(64, WHOLE, keepAlive(1)), new InetSocketAddress("127.0.0.9", 2)))
            .isFalse();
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
    void shouldPassOverWhatIsSaidForTheConnectionOfSomebodyElse() {
        final ConnectionOwners speakers = new ConnectionOwners();
        speakers.begin(0, Map.of(
            1L, "aeron:udp?endpoint=10.0.0.1:1", 2L, "aeron:udp?endpoint=127.0.0.1:1", 3L, "aeron:udp"));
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
        final ConnectionOwners speakers = new ConnectionOwners();
        speakers.open(1, 77);

        assertThat(speakers.check(1, 0, 77, InetAddress.getByName("10.0.0.1"), 0))
            .isEqualTo(ConnectionOwners.Verdict.OWN);
        assertThat(speakers.check(1, 0, 77, InetAddress.getByName("10.0.0.2"), 0))
            .isEqualTo(ConnectionOwners.Verdict.FOREIGN);
    }

    @Test
    void shouldNotGiveAnInheritedConnectionToAnImageOfAnEarlierTerm() {
        final ConnectionOwners speakers = new ConnectionOwners();
        final InetAddress client = InetAddress.getLoopbackAddress();
        speakers.begin(7, Map.of(1L, "aeron:udp?endpoint=127.0.0.1:1"));

        assertThat(List.of(speakers.check(1, 5, 55, client, 0), speakers.check(1, 7, 77, client, 0),
            speakers.check(1, 7, 55, client, 0))).containsExactly(
            ConnectionOwners.Verdict.NOBODYS, ConnectionOwners.Verdict.OWN, ConnectionOwners.Verdict.FOREIGN);
    }

    @Test
    void shouldForgetConnectionsThatAreGone() {
        final ConnectionOwners speakers = new ConnectionOwners();
        speakers.open(1, 1);
        speakers.open(2, 1);
        speakers.keep(connection -> connection == 2);

        assertThat(speakers.size()).isEqualTo(1);
        assertThat(speakers.check(2, 0, 1, InetAddress.getLoopbackAddress(), 0))
            .isEqualTo(ConnectionOwners.Verdict.OWN);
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
