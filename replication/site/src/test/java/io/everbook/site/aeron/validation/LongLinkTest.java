package io.everbook.site.aeron.validation;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A stream from Aeron's own send endpoint to a guarded one, through a relay that delays and drops packets. The test
 * runs the driver and advances its clock, so all times are simulated.
 */
class LongLinkTest {
    private static final int STREAM = 77;
    private static final int FRAME = 1_024;
    private static final int KIB = 1 << 10;

    private record Packet(int dueMs, ByteBuffer bytes, SocketAddress to) {
    }

    private final InetSocketAddress receiver = new InetSocketAddress("127.0.0.1", FreePorts.reserve(1));
    private final CachedNanoClock clock = new CachedNanoClock();
    private final Queue<Packet> inFlight = new ArrayDeque<>();
    private final List<Throwable> errors = new ArrayList<>();
    private final Map<Long, Integer> copies = new HashMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(2 * FRAME);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[FRAME - DataHeaderFlyweight.HEADER_LENGTH]);
    private Predicate<DataHeaderFlyweight> isLost = packet -> false;
    private MediaDriver driver;
    private Aeron aeron;
    private DatagramChannel relay;
    private SocketAddress sender;
    private ExclusivePublication publication;
    private Subscription subscription;
    private int roundTripMs;
    private int nowMs;
    private int naks;
    private long sent;
    private long received;
    private long highest;
    private long mostInFlight;

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver, relay);
        assertThat(errors).isEmpty();
    }

    /** As with the log, a near receiver sets the pace. Aeron alone repairs 14 of the 60 losses per second. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepUpWithANearReceiverAt70MsAndOnePercentLoss() throws IOException {
        connect(70, true, 1 << 24, 1 << 21);
        final String channel = "aeron:udp?endpoint=" + FreePorts.endpoint();
        final Subscription near = aeron.addSubscription(channel, STREAM);
        publication.addDestination(channel);
        run(300, 0);
        final Random random = new Random(Suite.seed());
        isLost = packet -> random.nextInt(100) == 0;

        for (int ms = 0; ms < 2_000; ms++) {
            run(1, 6);
            near.poll((bytes, offset, length, header) -> { }, Integer.MAX_VALUE);
        }

        assertThat(sent).isEqualTo(12_000);
        assertThat(sent - received).as("messages behind, seed " + Suite.seed()).isLessThan(6 * 6 * roundTripMs);
        assertThat(naks).as("NAKs for about 120 losses").isBetween(60, 200);
    }

    /** The 20 gaps are bursts of three packets, and one of them spans the end of a term. */
    @ParameterizedTest
    @CsvSource({"false, 1", "false, 3", "true, 1", "true, 3"})
    @Tag(Suite.MEDIUM)
    void shouldRequestAllGapsInEachRoundTrip(final boolean isLog, final int lostCopies) throws IOException {
        connect(70, isLog, 1 << 20, 1 << 21);
        isLost = packet -> frame(packet) == 10 && copy(packet) == 1;
        sendUntil(970);
        run(300, 0);
        naks = 0;
        isLost = packet -> frame(packet) >= 973 && (frame(packet) + 2) % 5 < 3 && copy(packet) <= lostCopies;

        sendUntil(1_072);
        run(roundTripMs + lostCopies * roundTripMs * 13 / 10, 0);

        assertThat(received).isEqualTo(1_072);
        assertThat(naks).isBetween(20 * lostCopies, 23 * lostCopies);
    }

    /** Four frames are sent singly, and each bit of the argument loses one. Then all four arrive in one packet. */
    @ParameterizedTest
    @ValueSource(ints = {0b0000, 0b0001, 0b0010, 0b1000, 0b1010, 0b1110})
    @Tag(Suite.MEDIUM)
    void shouldFillGapsFromAPacketWithOtherBoundaries(final int lostFrames) throws IOException {
        connect(70, true, 1 << 20, 1 << 21);
        final byte[] joined = new byte[4 * FRAME];
        isLost = packet -> {
            final int frame = (int) frame(packet);
            if (frame >= 0) {
                packet.getBytes(0, joined, frame * FRAME, FRAME);
            }
            return frame >= 0 && (lostFrames >> frame & 1) != 0;
        };
        sendUntil(4);
        run(roundTripMs, 0);

        relay.send(ByteBuffer.wrap(joined), receiver);
        run(roundTripMs, 0);

        assertThat(received).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"2, 16384, 2048, 128", "12, 16384, 2048, 750", "35, 16384, 2048, 2048", "35, 16384, 512, 512",
        "35, 1024, 2048, 256"})
    @Tag(Suite.MEDIUM)
    void shouldSizeTheWindowByTheRoundTripTheTermAndTheSocket(
        final int distanceMs, final int termKib, final int socketKib, final int windowKib) throws IOException {
        connect(distanceMs, false, termKib * KIB, socketKib * KIB);

        for (int ms = 0; ms < 450; ms++) {
            run(1, publication.position() - highest < 64 * KIB ? 64 : 0);
        }
        final long stalled = subscription.imageAtIndex(0).position();
        for (int ms = 0; ms < 3 * distanceMs + 20; ms++) {
            offer(64);
            turn();
        }

        assertThat((highest - stalled) / KIB).isBetween(windowKib - 32L, windowKib * 12L / 10);
    }

    /** The link carries 2 MB/s, and drops the rest. */
    @Test
    void shouldKeepTheWindowSmallOnALinkThatIsFull() throws IOException {
        connect(35, false, 1 << 24, 1 << 21);
        final long[] busyUntilUs = {0};
        isLost = packet -> {
            busyUntilUs[0] = Math.max(busyUntilUs[0], nowMs * 1_000L);
            final boolean isFull = busyUntilUs[0] - nowMs * 1_000L > 50_000;
            busyUntilUs[0] += frame(packet) < 0 || isFull ? 0 : 500;
            return frame(packet) >= 0 && isFull;
        };

        run(2_000, 8);

        assertThat(received).isGreaterThan(2_000);
        assertThat(mostInFlight).isLessThan(1_024 * KIB);
    }

    /** A sender leaves 60 gaps, never fills them, and then falls silent. */
    @ParameterizedTest
    @ValueSource(ints = {2, 70})
    void shouldSendFewNaksToASenderThatDoesNotAnswer(final int distanceMs) throws IOException {
        connect(distanceMs, false, 1 << 20, 1 << 21);
        isLost = packet -> packet.headerType() != HeaderFlyweight.HDR_TYPE_NAK
            && (frame(packet) < 0 || frame(packet) % 2 == 0);

        run(120, 1);
        run(3_000, 0);

        assertThat(naks).as("one for each packet, and one for each interval").isBetween(60, 60 + 40);
    }

    private void connect(final int distanceMs, final boolean isLog, final int termLength, final int socketLength)
        throws IOException {
        roundTripMs = distanceMs;
        driver = MediaDriver.launchEmbedded(new MediaDriver.Context().nanoClock(clock).errorHandler(errors::add)
            .threadingMode(ThreadingMode.INVOKER).asyncExecutorEnabled(false).dirDeleteOnShutdown(true)
            .termBufferSparseFile(true).statusMessageTimeoutNs(TimeUnit.MILLISECONDS.toNanos(20))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new GuardedEndpoint(channel, dispatcher, status, context) {
                    @Override
                    long realTimeNs() {
                        return clock.nanoTime();
                    }
                }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker()));
        relay = DatagramChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 1 << 21)
            .bind(new InetSocketAddress("127.0.0.1", 0));
        relay.configureBlocking(false);
        subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:" + receiver.getPort(), STREAM);
        final String endpoint = "endpoint=127.0.0.1:" + relay.socket().getLocalPort();
        publication = aeron.addExclusivePublication("aeron:udp?init-term-id=0|term-id=0|term-offset=0|term-length="
            + termLength + "|" + (isLog ? "control-mode=manual" : endpoint), STREAM);
        if (isLog) {
            publication.addDestination("aeron:udp?" + endpoint);
        }
        run(500, 0);
        assertThat(publication.isConnected()).isTrue();
        // Only now, so that the test does not depend on what this machine's kernel grants.
        driver.context().socketRcvbufLength(socketLength);
    }

    /** Returns the number of a data frame, and -1 for any other packet. */
    private long frame(final DataHeaderFlyweight packet) {
        return packet.headerType() != HeaderFlyweight.HDR_TYPE_DATA || packet.frameLength() == 0 ? -1
            : ((long) packet.termId() * publication.termBufferLength() + packet.termOffset()) / FRAME;
    }

    private int copy(final DataHeaderFlyweight packet) {
        return copies.merge(frame(packet), 1, Integer::sum);
    }

    private void sendUntil(final int messages) throws IOException {
        while (sent < messages) {
            assertThat(nowMs).as("the stream stalled after " + received).isLessThan(10_000);
            run(1, 1);
        }
    }

    private void run(final int durationMs, final int messagesPerMs) throws IOException {
        for (int ms = 0; ms < durationMs; ms++) {
            offer(messagesPerMs);
            turn();
            subscription.poll((bytes, offset, length, header) -> assertThat(bytes.getLong(offset))
                .isEqualTo(received++), Integer.MAX_VALUE);
            mostInFlight = Math.max(mostInFlight, highest - received * FRAME);
        }
    }

    private void offer(final int messages) {
        for (int i = 0; i < messages; i++) {
            message.putLong(0, sent);
            sent += publication.offer(message) > 0 ? 1 : 0;
        }
    }

    /** One millisecond. */
    private void turn() throws IOException {
        nowMs++;
        clock.advance(TimeUnit.MILLISECONDS.toNanos(1));
        for (int work = 1; work > 0; ) {
            work = 0;
            if (!inFlight.isEmpty() && inFlight.peek().dueMs() <= nowMs) {
                work += relay.send(inFlight.peek().bytes(), inFlight.remove().to());
            }
            work += driver.sharedAgentInvoker().invoke();
            for (SocketAddress from; (from = relay.receive(buffer.clear())) != null; ) {
                forward(from);
            }
        }
        aeron.conductorAgentInvoker().invoke();
    }

    private void forward(final SocketAddress from) {
        final DataHeaderFlyweight packet = new DataHeaderFlyweight(buffer);
        sender = from.equals(receiver) ? sender : from;
        naks += packet.headerType() == HeaderFlyweight.HDR_TYPE_NAK ? 1 : 0;
        if (publication != null) {
            highest = Math.max(highest, (frame(packet) + 1) * FRAME);
        }
        if (!isLost.test(packet)) {
            final ByteBuffer bytes = ByteBuffer.allocate(buffer.position()).put(buffer.flip()).flip();
            inFlight.add(new Packet(nowMs + roundTripMs / 2, bytes, from.equals(receiver) ? sender : receiver));
        }
    }
}
