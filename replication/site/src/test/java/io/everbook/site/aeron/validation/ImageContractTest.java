package io.everbook.site.aeron.validation;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.everbook.site.Deadline;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When a real driver creates and drops images, and that no packet reaches one without validation.
 */
class ImageContractTest {
    private static final int STREAM = 77;
    private static final int TERM_LENGTH = 1 << 16;
    private static final int PACKET_LENGTH = 64;

    private final List<Throwable> errors = new ArrayList<>();
    private final SetupFlyweight setup = new SetupFlyweight(ByteBuffer.allocateDirect(SetupFlyweight.HEADER_LENGTH));
    private DatagramChannel sender;
    private InetSocketAddress source;
    private MediaDriver driver;
    private Aeron aeron;
    private Subscription subscription;
    private DataPacketDispatcher dispatcher;
    private GuardedEndpoint endpoint;

    @BeforeEach
    void listen(@TempDir final Path directory) throws IOException {
        sender = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        source = (InetSocketAddress) sender.getLocalAddress();
        driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.INVOKER)
            .aeronDirectoryName(directory.resolve("driver").toString()).errorHandler(errors::add)
            .receiveChannelEndpointSupplier((channel, packets, status, context) -> {
                dispatcher = packets;
                endpoint = new GuardedEndpoint(channel, packets, status, context);
                return endpoint;
            }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker()));
        subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
        setup.streamId(STREAM).termLength(TERM_LENGTH).mtuLength(1_408);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver, sender);
    }

    @Test
    void shouldCreateTheImageWhileItsSetupFrameIsHandled() {
        endpoint.onSetupMessage(setup, setup, setup.capacity(), source, 0);

        receive(0);

        assertThat(delivered()).isOne();
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldDeliverNothingToAnImageThatTheGuardHasMissed() {
        dispatcher.onSetupMessage(endpoint, setup, source, 0);

        receive(0);

        assertThat(delivered()).isZero();
        assertThat(errors).singleElement().asString().contains("outside the handling of its setup frame");
    }

    @Test
    void shouldKeepValidatingAnImageThatOutlivesAPauseOfTheDriver() {
        endpoint.onSetupMessage(setup, setup, setup.capacity(), source, 0);
        driver.context().receiverCachedNanoClock().advance(3 * driver.context().imageLivenessTimeoutNs());

        receive(0);

        assertThat(receive(PACKET_LENGTH / 2)).as("a frame across another").isZero();
        assertThat(delivered()).isOne();
    }

    @Test
    void shouldAskAnUnknownSenderForItsSetupFrame() throws IOException {
        final byte[] answer = new byte[PACKET_LENGTH];
        sender.socket().setSoTimeout(30_000);

        receive(0);

        sender.socket().receive(new DatagramPacket(answer, answer.length));
        assertThat(new StatusMessageFlyweight(new UnsafeBuffer(answer)).flags())
            .isEqualTo(StatusMessageFlyweight.SEND_SETUP_FLAG);
    }

    @Test
    void shouldIgnorePacketsBeyondHalfATerm() {
        final AtomicCounter overruns =
            driver.context().systemCounters().get(SystemCounterDescriptor.FLOW_CONTROL_OVER_RUNS);
        endpoint.onSetupMessage(setup, setup, setup.capacity(), source, 0);

        receive(TERM_LENGTH / 2 - PACKET_LENGTH);
        assertThat(overruns.get()).isZero();
        receive(TERM_LENGTH / 2);
        assertThat(overruns.get()).isOne();
    }

    private int receive(final int termOffset) {
        final DataHeaderFlyweight packet = new DataHeaderFlyweight(ByteBuffer.allocateDirect(PACKET_LENGTH));
        packet.streamId(STREAM).termOffset(termOffset).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
            .headerType(HeaderFlyweight.HDR_TYPE_DATA).frameLength(PACKET_LENGTH);
        return endpoint.onDataPacket(packet, packet, PACKET_LENGTH, source, 0);
    }

    private int delivered() {
        Deadline.await(30, () -> "the image", () -> {
            aeron.conductorAgentInvoker().invoke();
            return subscription.imageCount() > 0;
        });
        return subscription.poll((buffer, offset, length, header) -> { }, 10);
    }
}
