package io.everbook.site.aeron.validation;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ImageConnection;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** The guard on a driver with separate agents. The test runs their duty cycles itself, to choose the interleaving. */
class SeparateThreadsContractTest {
    private static final int STREAM = 77;
    private static final int TERM_LENGTH = 1 << 16;
    private static final int PACKET_LENGTH = 64;

    private final List<Throwable> errors = new ArrayList<>();
    private final List<AgentInvoker> agents = new ArrayList<>();
    private final SetupFlyweight setup = new SetupFlyweight(ByteBuffer.allocateDirect(SetupFlyweight.HEADER_LENGTH));
    private DatagramChannel sender;
    private InetSocketAddress source;
    private MediaDriver driver;
    private Aeron aeron;
    private Subscription subscription;
    private GuardedEndpoint endpoint;

    @BeforeEach
    void listen(@TempDir final Path directory) throws IOException {
        sender = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        source = (InetSocketAddress) sender.getLocalAddress();
        final ThreadFactory captured = runner -> {
            agents.add(new AgentInvoker(errors::add, null, ((AgentRunner) runner).agent()));
            return new Thread();
        };
        driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.DEDICATED)
            .conductorThreadFactory(captured).senderThreadFactory(captured).receiverThreadFactory(captured)
            .asyncExecutorEnabled(false)
            .aeronDirectoryName(directory.resolve("driver").toString()).errorHandler(errors::add)
            .receiveChannelEndpointSupplier((channel, packets, status, context) -> {
                endpoint = new GuardedEndpoint(channel, packets, status, context);
                return endpoint;
            }));
        agents.forEach(AgentInvoker::start);
        aeron = Aeron.connect(
            new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()).useConductorAgentInvoker(true));
        final long registration = aeron.asyncAddSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
        runAgents();
        subscription = aeron.getSubscription(registration);
        setup.streamId(STREAM).termLength(TERM_LENGTH).mtuLength(1_408);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver, sender);
    }

    @Test
    void shouldValidateAnImageThatIsCreatedAfterItsSetupFrame() {
        receiveSetup();
        receive(PACKET_LENGTH / 2);

        assertValidatesFromTheStart();
    }

    @Test
    void shouldIgnoreOtherSetupFramesOfTheSameSession() {
        receiveSetup();
        setup.activeTermId(9);
        receiveSetup();
        runAgents();
        receiveSetup();

        assertValidatesFromTheStart();
    }

    @Test
    void shouldNotTakeAStatusMessageOfThePreviousImageForTheNewOne() {
        final ImageConnection[] previous = {new ImageConnection(0, source)};
        receiveSetup();
        endpoint.sendStatusMessage(previous, 0, STREAM, 9, 0, TERM_LENGTH / 2, (short) 0);
        receive(PACKET_LENGTH / 2);
        endpoint.sendStatusMessage(previous, 0, STREAM, 0, PACKET_LENGTH / 2, TERM_LENGTH / 2, (short) 0);
        receive(PACKET_LENGTH / 2);

        assertValidatesFromTheStart();
    }

    @Test
    void shouldDeliverNothingToAnImageThatTheGuardHasMissed() {
        endpoint.dispatcher().onSetupMessage(endpoint, setup, source, 0);
        runAgents();
        receive(0);

        assertThat(delivered()).isZero();
        assertThat(errors).singleElement().asString().contains("outside the handling of its setup frame");
    }

    private void assertValidatesFromTheStart() {
        runAgents();
        receive(0);
        assertThat(errors).isEmpty();
        assertThat(receive(PACKET_LENGTH / 2)).as("a frame across another").isZero();
        assertThat(delivered()).isOne();
    }

    private void runAgents() {
        for (int cycle = 0; cycle < 20; cycle++) {
            agents.forEach(AgentInvoker::invoke);
            aeron.conductorAgentInvoker().invoke();
        }
    }

    private void receiveSetup() {
        endpoint.onSetupMessage(setup, setup, setup.capacity(), source, 0);
    }

    private int receive(final int termOffset) {
        final DataHeaderFlyweight packet = new DataHeaderFlyweight(ByteBuffer.allocateDirect(PACKET_LENGTH));
        packet.streamId(STREAM).termOffset(termOffset).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
            .headerType(HeaderFlyweight.HDR_TYPE_DATA).frameLength(PACKET_LENGTH);
        return endpoint.onDataPacket(packet, packet, PACKET_LENGTH, source, 0);
    }

    private int delivered() {
        assertThat(subscription.imageCount()).isOne();
        return subscription.poll((buffer, offset, length, header) -> { }, 10);
    }
}
