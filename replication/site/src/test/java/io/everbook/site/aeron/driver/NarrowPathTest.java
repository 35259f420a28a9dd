package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.client.connection.Mtu;
import io.everbook.site.Deadline;
import io.everbook.site.IpEndpoint;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs a real driver whose receive endpoint drops every datagram above a length. */
class NarrowPathTest {
    private static final int LOG = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;
    private static final int EGRESS = AeronCluster.Configuration.EGRESS_STREAM_ID_DEFAULT;

    private final String endpoint = FreePorts.endpoint();
    private final Random random = new Random(Suite.seed());
    private final List<Throwable> errors = new ArrayList<>();
    private MediaDriver driver;
    private Aeron aeron;
    private int longest;
    private int paddedLength;
    private int lossPercent;
    private int path;
    private int tooLong;

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, " + LOG + ", 1200, 8192, 1184", "true, " + LOG + ", 8192, 1200, 8192",
        "false, " + LOG + ", 1200, 8192, 1408", "false, " + LOG + ", 8192, 1200, 8192",
        "false, " + EGRESS + ", 8192, 4100, 4096", "true, " + ReplicationAgent.BEACONS + ", 8192, 8192, 1184"})
    @Tag(Suite.MEDIUM)
    void shouldFillDatagramsToTheMtuOfTheReceiver(
        final boolean isSite, final int stream, final int logMtu, final int clientMtu, final int expected) {
        launch(isSite, logMtu, clientMtu, Mtu.MAX);
        transfer(stream, Mtu.MAX_FRAME);
        assertThat(longest).isBetween(expected * 9 / 10, expected);
        assertThat(paddedLength).as("the datagram that ends a term").isLessThanOrEqualTo(Mtu.SMALL);
    }

    @ParameterizedTest
    @CsvSource({"true, 1408, 1200", "false, 1376, 1392"})
    @Tag(Suite.MEDIUM)
    void shouldDeliverEverythingWhenTheMtuIsTooLarge(final boolean isSite, final int frameLength, final int mtu) {
        launch(isSite, Mtu.MAX, Mtu.MAX, mtu);
        transfer(LOG, frameLength);
        assertThat(longest).isGreaterThan(mtu);
    }

    @Test
    void shouldKeepTheDatagramsOfANarrowChannelSmall() {
        launch(false, Mtu.MAX, Mtu.MAX, Mtu.MAX);
        transfer(EGRESS, Mtu.SMALL);
        assertThat(longest).isEqualTo(Mtu.SMALL);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRetransmitLessAndLessOftenWhatAClientKeepsRequesting() {
        launch(false, Mtu.DEFAULT, Mtu.DEFAULT, 500);
        final Subscription from = aeron.addSubscription("aeron:udp?endpoint=" + endpoint, EGRESS);
        final ExclusivePublication to = aeron.addExclusivePublication("aeron:udp?endpoint=" + endpoint, EGRESS);
        until(() -> to.offer(new UnsafeBuffer(new byte[1_000])) > 0);
        until(() -> tooLong > 1);
        final long startNs = System.nanoTime();
        until(() -> tooLong > 7);
        assertThat(System.nanoTime() - startNs).as("six more copies").isGreaterThan(TimeUnit.MILLISECONDS.toNanos(500));

        path = Mtu.MAX;
        until(() -> from.poll((buffer, offset, length, header) -> assertThat(length).isEqualTo(1_000), 1) == 1);
    }

    @Test
    void shouldAnnounceTheFrameLengthToAReceiverThatJoinsLater() {
        launch(true, Mtu.MAX, Mtu.MAX, Mtu.MAX);
        final ExclusivePublication log = aeron.addExclusivePublication("aeron:udp?control-mode=manual|mtu=1408", LOG);
        for (final String member : List.of(endpoint, FreePorts.endpoint())) {
            final Subscription follower = aeron.addSubscription("aeron:udp?endpoint=" + member, LOG);
            log.addDestination("aeron:udp?endpoint=" + member);
            until(() -> follower.isConnected() && log.isConnected());
            assertThat(follower.imageAtIndex(0).mtuLength()).isEqualTo(Mtu.MAX_FRAME);
        }
    }

    @ParameterizedTest
    @CsvSource({"8192, 1392, 1376", "8192, 8191, 8160", "1376, 1200, 1184", "1400, 1392, 1376", "8192, 8192, 8192"})
    @Tag(Suite.MEDIUM)
    void shouldFindWhatALossyPathCarries(final int mtu, final int pathMtu, final int expected) throws IOException {
        lossPercent = 20;
        launch(true, mtu, mtu, pathMtu);
        aeron.addSubscription("aeron:udp?endpoint=" + endpoint, LOG);
        final long[] nowNs = {System.nanoTime()};
        try (PathProbe probe = new PathProbe(InetAddress.getLoopbackAddress(), IpEndpoint.address(endpoint), mtu)) {
            until(() -> probe.poll(nowNs[0] += TimeUnit.MILLISECONDS.toNanos(10)));
            assertThat(probe.longest()).isEqualTo(expected);
        }
    }

    /** Sends more than a term, so that padding is included. Every fourth message fills its frame. */
    private void transfer(final int stream, final int frameLength) {
        final String channel = "aeron:udp?endpoint=" + endpoint;
        final Subscription from = aeron.addSubscription(channel, stream);
        final ExclusivePublication to = aeron.addExclusivePublication(channel + "|mtu=" + frameLength, stream);
        final List<UnsafeBuffer> sent = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            sent.add(new UnsafeBuffer(new byte[i % 4 == 0 ? to.maxPayloadLength() : random.nextInt(700)]));
            random.nextBytes(sent.get(i).byteArray());
        }
        final List<UnsafeBuffer> received = new ArrayList<>();
        final int[] next = {0};
        until(() -> {
            while (next[0] < sent.size() && to.offer(sent.get(next[0])) > 0) {
                next[0]++;
            }
            from.poll((buffer, offset, length, header) -> {
                final byte[] bytes = new byte[length];
                buffer.getBytes(offset, bytes);
                received.add(new UnsafeBuffer(bytes));
            }, sent.size());
            return received.size() == sent.size();
        });
        assertThat(received).usingElementComparator(UnsafeBuffer::compareTo).isEqualTo(sent);
    }

    private void until(final BooleanSupplier condition) {
        Deadline.await(20, () -> "the stream; the longest datagram had " + longest, () -> {
            for (int i = 0; i < 32; i++) {
                driver.sharedAgentInvoker().invoke();
            }
            aeron.conductorAgentInvoker().invoke();
            return condition.getAsBoolean();
        });
    }

    private void launch(final boolean isSite, final int logMtu, final int clientMtu, final int pathMtu) {
        path = pathMtu;
        driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
            .threadingMode(ThreadingMode.INVOKER).asyncExecutorEnabled(false).dirDeleteOnShutdown(true)
            .publicationTermBufferLength(1 << 17).errorHandler(errors::add)
            .sendChannelEndpointSupplier((channel, status, context) ->
                new DatagramSender(channel, status, context).mtu(logMtu, clientMtu))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) -> isSite
                ? new DatagramReceiver(new ConnectionOwners(), channel, dispatcher, status, context) {
                    @Override
                    public boolean isValidFrame(final UnsafeBuffer buffer, final int length) {
                        return passes(buffer, length);
                    }
                }
                : new ReceiveChannelEndpoint(channel, dispatcher, status, context) {
                    @Override
                    public boolean isValidFrame(final UnsafeBuffer buffer, final int length) {
                        return passes(buffer, length);
                    }
                }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker()));
    }

    private boolean passes(final UnsafeBuffer buffer, final int length) {
        final int last = length - DataHeaderFlyweight.HEADER_LENGTH;
        if (FrameDescriptor.isPaddingFrame(buffer, last)
            && DataHeaderFlyweight.termId(buffer, last) == DataHeaderFlyweight.termId(buffer, 0)) {
            paddedLength = length;
        }
        longest = Math.max(longest, length);
        tooLong += length > path ? 1 : 0;
        return length <= path && (lossPercent == 0 || random.nextInt(100) >= lossPercent);
    }
}
