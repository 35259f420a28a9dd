package io.everbook.site.service;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.Deadline;
import io.everbook.site.state.CounterIds;
import io.everbook.testing.FreePorts;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class SwitchoverPreconnectorTest {
    private static final int SELF = 1;
    private static final LeaderMoves.Step ASKED = step(LeaderMoves.ASKED, SELF);
    private static final String INGRESS = FreePorts.endpoint();
    private static final String CLIENTS = "aeron:udp?term-length=64k|linger=0|endpoint=" + FreePorts.endpoint();

    private final MediaDriver driver = MediaDriver.launchEmbedded(new MediaDriver.Context().dirDeleteOnShutdown(true)
        .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).timerIntervalNs(10_000_000));
    private final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void shouldLayNoMoreStreamsThanItsLimitAndGiveUpThoseThatNobodyTook() {
        final SwitchoverPreconnector preconnector = open(
            IntStream.rangeClosed(1, SwitchoverPreconnector.MOST_CLIENTS + 5)
                .mapToObj(id -> session(id, CLIENTS)).toList());
        await(preconnector, 0, SwitchoverPreconnector.MOST_CLIENTS, 1);

        final Publication taken = take(preconnector, SwitchoverPreconnector.MOST_CLIENTS);
        await(preconnector, 0, SwitchoverPreconnector.MOST_CLIENTS, 0);
        assertThat(preconnector.take(SwitchoverPreconnector.MOST_CLIENTS + 1)).isNull();

        await(preconnector, SwitchoverPreconnector.KEPT_NS, 1, 0);
        assertThat(taken.isClosed()).isFalse();
    }

    @Test
    void shouldGoOnBesideAChannelThatTheDriverRefusesAndStopListeningWhereNoMoveFollows() {
        final SwitchoverPreconnector preconnector =
            open(List.of(session(1, "aeron:udp?endpoint=nowhere"), session(2, CLIENTS)));
        await(preconnector, 0, 1, 1);
        try (Publication client = aeron.addPublication("aeron:udp?term-length=64k|linger=0|endpoint=" + INGRESS,
            AeronCluster.Configuration.ingressStreamId())) {
            Deadline.await(20, () -> "a listener in the consensus module's place", client::isConnected);
        }

        await(preconnector, SwitchoverPreconnector.KEPT_NS, 0, 0);
        assertThat(preconnector.take(1)).isNull();
    }

    @Test
    void shouldLayNothingUnderALeaderThatBeginsAtOnceNorForAnotherTarget() {
        final SwitchoverPreconnector preconnector = reception(List.of(session(1, CLIENTS)));
        for (final LeaderMoves.Step step : List.of(ASKED, step(LeaderMoves.BEGUN, SELF))) {
            preconnector.poll(step, 0);
        }
        final LeaderMoves.Step other = step(LeaderMoves.ASKED, SELF + 1);
        preconnector.poll(other, SwitchoverPreconnector.DELAY_NS);
        preconnector.poll(other, SwitchoverPreconnector.NEEDED_NS);

        // The driver takes its commands in order.
        aeron.addCounter(1_001, "behind the reception").close();
        assertThat(count(AeronCounters.DRIVER_RECEIVE_CHANNEL_STATUS_TYPE_ID)).isZero();
    }

    private SwitchoverPreconnector reception(final List<ClientSession> sessions) {
        return new SwitchoverPreconnector(stub(Cluster.class,
            Map.of("aeron", aeron, "clientSessions", sessions, "memberId", SELF, "role", Cluster.Role.FOLLOWER)),
            "aeron:udp?term-length=64k", INGRESS);
    }

    private SwitchoverPreconnector open(final List<ClientSession> sessions) {
        final SwitchoverPreconnector preconnector = reception(sessions);
        preconnector.poll(ASKED, -SwitchoverPreconnector.DELAY_NS);
        return preconnector;
    }

    private static LeaderMoves.Step step(final int step, final int target) {
        return new LeaderMoves.Step(1, step, target, 1);
    }

    private static Publication take(final SwitchoverPreconnector preconnector, final long connection) {
        final Publication[] taken = {null};
        Deadline.await(20, () -> "a stream", () -> {
            taken[0] = preconnector.take(connection);
            return taken[0] != null;
        });
        return taken[0];
    }

    private void await(
        final SwitchoverPreconnector preconnector, final long nowNs, final int streams, final int listening) {
        Deadline.await(20, () -> streams + " streams and " + listening + " listening", () -> {
            preconnector.poll(ASKED, nowNs);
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
