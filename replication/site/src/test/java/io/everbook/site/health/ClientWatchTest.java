package io.everbook.site.health;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Subscription;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.logging.Log;
import io.everbook.site.Deadline;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteTimers;
import io.everbook.site.aeron.driver.AcceleratedClock;
import io.everbook.site.aeron.driver.ReceiverLiveness;
import io.everbook.site.aeron.driver.SiteSender;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.ClientStream;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.SendFailures;
import io.everbook.testing.FreePorts;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A site's driver and a client's, which listens as Aeron's client of a cluster does and can be cut off.
 */
class ClientWatchTest {
    private static final ClientStream CLIENT = new ClientStream(FreePorts.endpoint(), 102, "");

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final StatusMetrics metrics = new StatusMetrics();
    private final ReceiverLiveness signs = new ReceiverLiveness();
    private final MediaDriver site = MediaDriver.launch(site());
    private final Aeron siteClient = client(site);
    private final ClientWatch watch = new ClientWatch(siteClient, signs, metrics, Log.to(new PrintStream(said)));
    private final MediaDriver customer = MediaDriver.launch(customer());
    private final Aeron customerClient = client(customer);
    private final Subscription egress =
        customerClient.addSubscription("aeron:udp?rejoin=false|endpoint=" + CLIENT.endpoint(), CLIENT.stream());
    private volatile boolean cut;
    private volatile boolean isMuteWhileOpen;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(watch, egress, customerClient, customer, siteClient, site);
    }

    @Test
    void shouldHandOverToWhoHearsClientsThatTheLeaderHearsNoMore() {
        awaitHeard();
        assertThat(watch.isSilent(System.nanoTime())).isFalse();

        cut = true;
        Deadline.await(30, () -> "silence", () -> poll() && watch.isSilent(System.nanoTime()));

        final long nowNs = System.nanoTime();
        assertThat(watch.switchoverTarget(peerThatHeardClients(heardMsAgo()), nowNs)).isEqualTo(-1);
        assertThat(watch.switchoverTarget(peerThatHeardClients(-1), nowNs)).isEqualTo(-1);
        assertThat(watch.switchoverTarget(peerThatHeardClients(100), nowNs)).isEqualTo(1);
        watch.onSwitchover(System.nanoTime(), 1);
        assertThat(said.toString()).contains("hands over to member 1, which clients can reach");
        assertThat(watch.isSilent(System.nanoTime())).isFalse();
    }

    @Test
    void shouldHearAClientAgainThatDroppedTheStreamAsDead() {
        awaitHeard();
        cut = true;
        Deadline.await(30, () -> "the stream's end", () -> poll() && egress.hasNoImages());

        cut = false;
        awaitHeard();
    }

    @Test
    void shouldNotHandOverWhenItsLastLivingClientLeavesADeadOneBehind() {
        final ClientStream dead = new ClientStream(FreePorts.endpoint(), 102, "");
        watch.poll(List.of(dead), System.nanoTime() - TimeUnit.SECONDS.toNanos(5));
        final PeerViews peers = peerThatHeardClients(0);
        Deadline.await(30, () -> "a sign of the client", () -> {
            watch.poll(List.of(dead, CLIENT), System.nanoTime());
            return heardMsAgo() >= 0;
        });

        watch.poll(List.of(dead), System.nanoTime());

        assertThat(watch.switchoverTarget(peers, System.nanoTime())).isEqualTo(-1);
    }

    @Test
    void shouldNotHandOverToAPeerThatNoLongerHearsClientsEither() {
        final long nowNs = System.nanoTime();
        watch.poll(List.of(new ClientStream(FreePorts.endpoint(), 102, "")), nowNs - TimeUnit.SECONDS.toNanos(60));

        assertThat(watch.switchoverTarget(peerThatHeardClients(30_000), nowNs)).isEqualTo(-1);
        assertThat(watch.switchoverTarget(peerThatHeardClients(100), nowNs)).isEqualTo(1);
    }

    @Test
    void shouldNotHearAClientThatHasClosedItsSubscription() {
        isMuteWhileOpen = true;
        Deadline.await(30, () -> "a stream", () -> poll() && !egress.hasNoImages());

        egress.close();
        final int received = SystemCounterDescriptor.STATUS_MESSAGES_RECEIVED.id();
        Deadline.await(30, () -> "a status message", () -> siteClient.countersReader().getCounterValue(received) > 0);

        assertThat(heardMsAgo()).isEqualTo(-1);
    }

    @Test
    void shouldNotMissClientsWhereThereAreNone() {
        awaitHeard();
        watch.poll(List.of(), System.nanoTime());

        assertThat(watch.isSilent(System.nanoTime() + TimeUnit.SECONDS.toNanos(5))).isFalse();
        assertThat(heardMsAgo()).isEqualTo(-1);
    }

    private void awaitHeard() {
        Deadline.await(30, () -> "a sign of the client", () -> poll() && heardMsAgo() >= 0 && heardMsAgo() < 250);
    }

    private boolean poll() {
        watch.poll(List.of(CLIENT), System.nanoTime());
        return true;
    }

    private long heardMsAgo() {
        final UnsafeBuffer told = new UnsafeBuffer(new byte[256]);
        return StatusMetrics.decode(told, 0, metrics.encode(told, 0)).get(ClientWatch.STATUS_AGE);
    }

    private static PeerViews peerThatHeardClients(final long msAgo) {
        final PeerViews peers = new PeerViews(site -> 0);
        final PeerStatus status = new PeerStatus(1, 1, "b", RoleProbe.FOLLOWER, 0, 9, 0, 1, 0, 0, 0, 0, 1, 1, true,
            false, 0, "", "", Map.of(ClientWatch.STATUS_AGE, msAgo));
        peers.onAnswer(status, System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(2));
        return peers;
    }

    private static Aeron client(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    private MediaDriver.Context site() {
        final SendFailures failures =
            new SendFailures(error -> { }, Log.to(new PrintStream(said)), SystemNanoClock.INSTANCE);
        return AcceleratedClock.give(context(), SiteTimers.of(Map.of()))
            .sendChannelEndpointSupplier((channel, status, context) ->
                new SiteSender(failures, signs, channel, status, context));
    }

    private MediaDriver.Context customer() {
        return context()
            .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(20))
            .imageLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(300))
            .receiveChannelEndpointSupplier(Severable::new);
    }

    private static MediaDriver.Context context() {
        return new MediaDriver.Context()
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED)
            .dirDeleteOnShutdown(true);
    }

    /** What comes while the client is cut off is lost. */
    private final class Severable extends ReceiveChannelEndpoint {
        private Severable(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context) {
            super(channel, dispatcher, status, context);
        }

        @Override
        public int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transport) {
            return cut ? 0 : super.onDataPacket(header, buffer, length, source, transport);
        }

        @Override
        public void onSetupMessage(
            final SetupFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transport) {
            if (!cut) {
                super.onSetupMessage(header, buffer, length, source, transport);
            }
        }

        @Override
        public void sendStatusMessage(
            final ImageConnection[] senders,
            final int session,
            final int stream,
            final int term,
            final int offset,
            final int window,
            final short flags) {
            if (!isMuteWhileOpen || flags != 0) {
                super.sendStatusMessage(senders, session, stream, term, offset, window, flags);
            }
        }
    }
}
