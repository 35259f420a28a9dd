package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.Deadline;
import io.everbook.site.SiteTimers;
import io.everbook.site.aeron.idle.SocketSleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class SocketSleeperTest {
    private static final String FIRST = "aeron:udp?endpoint=" + FreePorts.endpoint();
    private static final String SECOND = "aeron:udp?endpoint=" + FreePorts.endpoint();
    private static final int STREAM = 5;
    private static final int MESSAGE = 100;
    private static final int PACKETS = 120;

    @Test
    @Timeout(30)
    void shouldBeWokenByAPacketWhateverItsLongestSleep() throws IOException {
        final ThreadWaker alarm = new ThreadWaker(SystemNanoClock.INSTANCE, TimeUnit.HOURS.toNanos(1));
        try (SocketSleeper sleeper = new SocketSleeper(alarm);
            DatagramChannel socket = DatagramChannel.open()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            socket.configureBlocking(false);
            sleeper.listen(socket);

            socket.send(ByteBuffer.allocate(MESSAGE), socket.getLocalAddress());
            sleeper.sleep(alarm.longestNs(ThreadWaker.DRIVER));

            assertThat(socket.receive(ByteBuffer.allocate(MESSAGE))).isNotNull();
        }
    }

    @Test
    void shouldGiveBackThePortOfASocketThatItForgot() throws IOException {
        try (SocketSleeper sleeper = new SocketSleeper(new ThreadWaker(SystemNanoClock.INSTANCE, 1));
            DatagramChannel first = DatagramChannel.open(); DatagramChannel second = DatagramChannel.open()) {
            first.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
            final SocketAddress address = first.getLocalAddress();
            sleeper.listen(first);

            sleeper.forget(first);
            CloseHelper.close(first);

            assertThat(second.bind(address).getLocalAddress()).isEqualTo(address);
        }
    }

    /** As in every election: the destination of a catch-up comes and goes. */
    @Test
    @Timeout(30)
    void shouldGiveBackThePortOfADestinationThatWasRemoved() {
        final ThreadWaker alarm = new ThreadWaker(SystemNanoClock.INSTANCE, TimeUnit.MILLISECONDS.toNanos(1));
        try (MediaDriver driver = MediaDriver.launch(context(alarm)); Aeron aeron = connect(driver);
            Subscription log = aeron.addSubscription("aeron:udp?control-mode=manual", STREAM)) {
            for (int i = 0; i < 20; i++) {
                log.addDestination(FIRST);
                log.addDestination(SECOND);
                log.removeDestination(FIRST);
                log.removeDestination(SECOND);
            }
            log.addDestination(FIRST);

            bring(aeron, log);
        }
    }

    @Test
    @Timeout(30)
    void shouldGiveBackThePortOfASubscriptionThatWasClosed() {
        final ThreadWaker alarm = new ThreadWaker(SystemNanoClock.INSTANCE, TimeUnit.MILLISECONDS.toNanos(1));
        try (MediaDriver driver = MediaDriver.launch(context(alarm)); Aeron aeron = connect(driver)) {
            for (int i = 0; i < 20; i++) {
                aeron.addSubscription(FIRST, STREAM).close();
            }
            try (Subscription last = aeron.addSubscription(FIRST, STREAM)) {
                bring(aeron, last);
            }
        }
    }

    @Test
    @Timeout(30)
    @Tag(Suite.MEDIUM)
    void shouldReadMoreThanOnePacketPerDutyCycleWhileTheDriverIsBusy() {
        final ThreadWaker alarm = new ThreadWaker(SystemNanoClock.INSTANCE, TimeUnit.MILLISECONDS.toNanos(1));
        try (SocketSleeper sleeper = new SocketSleeper(alarm);
            MediaDriver busy = MediaDriver.launch(sleeper.give(invoked()));
            MediaDriver peer = MediaDriver.launch(invoked());
            Aeron here = invoke(busy);
            Aeron there = invoke(peer)) {
            final Subscription port = here.addSubscription(FIRST, STREAM);
            final ExclusivePublication publication = there.addExclusivePublication(FIRST, STREAM);
            Deadline.await(30, () -> "the stream", () -> {
                here.conductorAgentInvoker().invoke();
                busy.sharedAgentInvoker().invoke();
                peer.sharedAgentInvoker().invoke();
                return port.isConnected() && publication.availableWindow() > 0;
            });
            for (int i = 0; i < PACKETS; i++) {
                assertThat(publication.offer(new UnsafeBuffer(new byte[MESSAGE]))).isPositive();
                peer.sharedAgentInvoker().invoke();
            }

            for (int i = 0; i < PACKETS * 3 / 4; i++) {
                sleeper.idle(busy.sharedAgentInvoker().invoke());
            }

            assertThat(port.poll((buffer, offset, length, header) -> { }, PACKETS)).isEqualTo(PACKETS);
        }
    }

    private static MediaDriver.Context invoked() {
        return new MediaDriver.Context().aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.INVOKER).asyncExecutorEnabled(false).dirDeleteOnShutdown(true);
    }

    private static Aeron invoke(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker()));
    }

    private static void bring(final Aeron aeron, final Subscription subscription) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE]);
        try (ExclusivePublication publication = aeron.addExclusivePublication(FIRST, STREAM)) {
            Deadline.await(30, () -> "a place", () -> publication.offer(message) > 0);
            Deadline.await(30, () -> "the message",
                () -> subscription.poll((buffer, offset, length, header) -> { }, 1) == 1);
        }
    }

    private static Aeron connect(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    private static MediaDriver.Context context(final ThreadWaker alarm) {
        final SocketSleeper sleeper = alarm.add(new SocketSleeper(alarm));
        return AcceleratedClock.give(sleeper.give(new MediaDriver.Context()), SiteTimers.of(Map.of()))
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED)
            .asyncExecutorEnabled(false)
            .dirDeleteOnShutdown(true)
            .sharedThreadFactory(task -> new Thread(() -> {
                try (sleeper) {
                    task.run();
                }
            }))
            .sendChannelEndpointSupplier(WakingSender::new)
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new WakingReceiver(new ConnectionOwners(), channel, dispatcher, status, context));
    }
}
