package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.client.connection.RelayPacket;
import io.everbook.site.Deadline;
import io.everbook.site.IpEndpoint;
import io.everbook.site.aeron.validation.GuardedEndpoint;
import io.everbook.site.aeron.validation.RelayRoutes;
import io.everbook.testing.FreePorts;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which streams a driver sends along a return path. An announcement that names a wrong port looks translated.
 */
class RelayingSenderTest {
    private static final long TOKEN = 7;
    private static final String ALIAS = ConnectionToken.aliasOf(TOKEN);
    private static final int OWN_STREAM = ConnectionToken.streamOf(ALIAS);

    private final RelayRoutes routes = new RelayRoutes();
    private final String port = FreePorts.endpoint();
    private final ByteBuffer packet = RelayPacket.allocate(2_048);
    private MediaDriver driver;
    private Aeron aeron;
    private DatagramChannel relay;
    private DatagramChannel named;

    @BeforeEach
    void start() throws IOException {
        driver = MediaDriver.launchEmbedded(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .dirDeleteOnShutdown(true).publicationTermBufferLength(1 << 16)
            .sendChannelEndpointSupplier((channel, status, context) ->
                new DatagramSender(channel, status, context).relaying(routes))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new GuardedEndpoint(channel, dispatcher, status, context).relaying(routes)));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        aeron.addSubscription("aeron:udp?endpoint=" + port, StreamIds.INQUIRY);
        relay = open().connect(IpEndpoint.address(port));
        named = open();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(relay, named, aeron, driver);
    }

    @Test
    void shouldIgnoreAnAnnouncementThatWasNotTranslated() throws IOException {
        announce(TOKEN + 1, relay.socket().getLocalPort());
        announce(TOKEN, 1);

        Deadline.await(30, () -> "a route", () -> routes.find(ALIAS) != null);
        assertThat(routes.find(ConnectionToken.aliasOf(TOKEN + 1))).isNull();
    }

    @Test
    void shouldRelayOnlyTheStreamsOfTheTokensHolderEvenIfTheAnnouncementIsLate() throws IOException {
        final String channel = "aeron:udp?endpoint=127.0.0.1:" + named.socket().getLocalPort();
        aeron.addPublication(channel + "|alias=" + ALIAS, 102);
        aeron.addExclusivePublication(channel + "|alias=" + ConnectionToken.aliasOf(TOKEN + 1), 103);
        aeron.addExclusivePublication(channel + "|alias=" + ALIAS, 104);
        aeron.addPublication(channel + "|alias=" + ALIAS, OWN_STREAM);
        announce(TOKEN, 1);

        final Set<Integer> relayed = new HashSet<>();
        Deadline.await(30, relayed::toString, () -> collect(relay, RelayPacket.FRAME, relayed).size() >= 2);
        collect(named, 0, new HashSet<>());
        final Set<Integer> direct = new HashSet<>();
        Deadline.await(30, direct::toString, () -> collect(named, 0, direct).containsAll(Set.of(102, 103)));
        assertThat(collect(relay, RelayPacket.FRAME, relayed)).containsExactlyInAnyOrder(104, OWN_STREAM);
    }

    private void announce(final long token, final int ownPort) throws IOException {
        relay.write(RelayPacket.begin(packet, RelayPacket.ANNOUNCE, ownPort)
            .put(Arrays.copyOf(relay.socket().getLocalAddress().getAddress(), 16)).putLong(token).flip());
    }

    private Set<Integer> collect(final DatagramChannel socket, final int frame, final Set<Integer> streams) {
        try {
            while (socket.receive(packet.clear()) != null) {
                streams.add((int) RelayPacket.stream(new UnsafeBuffer(packet), frame));
            }
            return streams;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static DatagramChannel open() throws IOException {
        final DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        channel.configureBlocking(false);
        return channel;
    }
}
