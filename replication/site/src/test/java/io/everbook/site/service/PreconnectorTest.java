package io.everbook.site.service;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.Deadline;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.ClientReach;
import io.everbook.site.state.CounterIds;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class PreconnectorTest {
    private static final int GATEWAY = 1_000;
    private static final String INGRESS = FreePorts.endpoint();
    private static final String CLIENTS = "aeron:udp?term-length=64k|linger=0|endpoint=" + FreePorts.endpoint();

    private final MediaDriver driver = MediaDriver.launchEmbedded(new MediaDriver.Context().dirDeleteOnShutdown(true)
        .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).timerIntervalNs(10_000_000)
        .publicationConnectionTimeoutNs(500_000_000));
    private final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));

    private final Map<String, Object> cluster =
        new HashMap<>(Map.of("aeron", aeron, "memberId", 1, "role", Cluster.Role.FOLLOWER));
    private boolean isSettled = true;
    private boolean isJoining;
    private final ClientReach clients = new ClientReach(new StatusMetrics());
    private final Preconnector preconnector = new Preconnector(
        stub(Cluster.class, cluster), () -> isSettled, () -> isJoining, "aeron:udp?term-length=64k", INGRESS, clients);
    private long nowNs;

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void shouldOpenALimitedNumberOfStreamsAndOneToEveryGateway() {
        cluster.put("clientSessions", IntStream.rangeClosed(1, GATEWAY).mapToObj(id -> session(id, CLIENTS)).toList());
        await(Preconnector.MOST_CLIENTS + 1, 1);
        preconnector.close(1);
        cluster.put("role", Cluster.Role.LEADER);
        await(Preconnector.MOST_CLIENTS, 0);

        assertThat(preconnector.take(Preconnector.MOST_CLIENTS + 1)).isNull();
        Deadline.await(20, () -> "the gateway's stream", () -> preconnector.take(GATEWAY) != null);
    }

    @Test
    void shouldOpenAStreamBeyondTheLimitOnlyWhileItsConnectionIsSampled() {
        for (int last = Preconnector.MOST_CLIENTS + 2; last <= Preconnector.MOST_CLIENTS + 3; last++) {
            cluster.put("clientSessions", IntStream.rangeClosed(1, last).mapToObj(id -> session(id, CLIENTS)).toList());
            await(Preconnector.MOST_CLIENTS + 1, 1);
        }

        assertThat(preconnector.take(Preconnector.MOST_CLIENTS + 2)).isNull();
        Deadline.await(20, () -> "the newest connection's stream", () -> {
            poll();
            return preconnector.take(Preconnector.MOST_CLIENTS + 3) != null;
        });
    }

    @Test
    void shouldKeepWhatArrivesDuringAnElectionForTheConsensusModule() {
        cluster.put("clientSessions", List.of(session(1, "aeron:udp?endpoint=nowhere"), session(2, CLIENTS)));
        await(1, 1);
        isSettled = false;
        final String channel = "aeron:udp?term-length=64k|rejoin=false|endpoint=" + INGRESS;
        final int stream = AeronCluster.Configuration.ingressStreamId();
        final Publication client = aeron.addPublication(channel, stream);
        Deadline.await(20, () -> "a listener", () -> client.offer(new UnsafeBuffer(new byte[8])) > 0);
        Deadline.await(20, () -> "the message", () -> CounterIds.ofType(aeron.countersReader(),
            AeronCounters.DRIVER_RECEIVER_POS_TYPE_ID).anyMatch(id -> aeron.countersReader().getCounterValue(id) > 0));
        poll();

        final Subscription module = aeron.addSubscription(channel, stream);
        Deadline.await(20, () -> "the module to read it", () -> module.poll((b, o, l, h) -> { }, 1) == 1);
    }

    @Test
    void shouldCloseEverythingInALongElection() {
        cluster.put("clientSessions", List.of(session(1, CLIENTS)));
        await(1, 1);
        isSettled = false;

        await(0, 0);
    }

    @ParameterizedTest
    @CsvSource({"true, 400, false", "true, 600, true", "false, 600, false"})
    void shouldAskClientsToWaitOnlyInASlowElectionWithAWinner(
        final boolean hasWinner, final long electionMs, final boolean asks) {
        cluster.put("clientSessions", List.of(session(1, CLIENTS)));
        final Subscription client = aeron.addSubscription(CLIENTS, 1);
        Deadline.await(20, () -> "an invitation", () -> {
            poll();
            return client.poll((buffer, offset, length, header) -> { }, 1) == 1;
        });
        isSettled = false;
        isJoining = hasWinner;
        nowNs += TimeUnit.MILLISECONDS.toNanos(electionMs);
        poll();

        assertThat(preconnector.take(1).position() > client.imageAtIndex(0).position()).isEqualTo(asks);
    }

    @Test
    void shouldNotHandOverAStreamFromBeforeAPause() {
        cluster.put("clientSessions", List.of(session(1, CLIENTS)));
        receiveInvitation();
        isSettled = false;
        nowNs += Preconnector.PAUSE_NS;
        poll();

        assertThat(preconnector.take(1)).isNull();
    }

    @Test
    void shouldInviteAgainOnANewStreamWhenTheClientHasLostTheFirst() {
        cluster.put("clientSessions", List.of(session(1, CLIENTS)));

        assertThat(receiveInvitation()).isNotEqualTo(receiveInvitation());
    }

    @Test
    void shouldInviteAgainWhileASampledClientEchoesOnlyOnItsResponseStream() {
        cluster.put("clientSessions", List.of(session(1, CLIENTS)));
        final Subscription client = aeron.addSubscription(CLIENTS, 1);
        final List<Integer> sources = new ArrayList<>();
        Deadline.await(20, () -> "two invitations", () -> {
            poll();
            final ClientReach.Path egress = clients.links().get(0).egress();
            egress.onEcho(egress.token(), System.nanoTime());
            client.poll((buffer, offset, length, header) -> sources.add(header.sessionId()), 1);
            return sources.size() == 2;
        });

        assertThat(sources.get(1)).isEqualTo(sources.get(0));
    }

    /** Returns the id of the stream that brought it. */
    private int receiveInvitation() {
        final int[] source = {0};
        try (Subscription client = aeron.addSubscription(CLIENTS, 1)) {
            Deadline.await(20, () -> "an invitation", () -> {
                poll();
                return client.poll((buffer, offset, length, header) -> source[0] = header.sessionId(), 1) == 1;
            });
        }
        return source[0];
    }

    private void poll() {
        nowNs += Preconnector.CHECK_NS;
        preconnector.poll(nowNs, connection -> connection == GATEWAY);
    }

    private void await(final int streams, final int listening) {
        Deadline.await(20, () -> streams + " streams and " + listening + " listening", () -> {
            poll();
            return count(AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID) == streams
                && count(AeronCounters.DRIVER_RECEIVE_CHANNEL_STATUS_TYPE_ID) == listening;
        });
    }

    private long count(final int type) {
        return CounterIds.ofType(aeron.countersReader(), type).count();
    }

    private static ClientSession session(final int id, final String channel) {
        return stub(ClientSession.class, Map.of("id", (long) id, "responseChannel", channel, "responseStreamId", id));
    }

    private static <T> T stub(final Class<T> type, final Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
            (proxy, method, arguments) -> answers.get(method.getName())));
    }
}
