package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.everbook.protocol.Side;
import io.everbook.site.Deadline;
import io.everbook.site.TestCluster;
import io.everbook.site.state.CounterIds;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class ConnectionAfterElectionTest {
    private final List<Long> connections = new ArrayList<>();
    private final ClientObserver observer = new ClientObserver() {
        @Override
        public void onConnected(final long connection, final int leader, final long term) {
            connections.add(connection);
        }
    };

    @Test
    void shouldKeepItsConnectionWhenAnotherSenderAtItsAddressReachesTheNewLeaderFirst() {
        try (ClientsOfThreeSites rig = new ClientsOfThreeSites("token")) {
            rig.start(2);
            final EventTape tape = new EventTape();
            final ExchangeClient client = rig.open(rig.config(2, tape).observer(observer));
            final long connection = connections.get(connections.size() - 1);
            rig.sites.process(rig.sites.awaitLeader()).kill();
            final int leader = rig.sites.awaitLeader();

            claim(rig.sites, leader, connection);

            rig.await("room for an order", () -> rig.submit(client, Side.BUY) > 0);
            rig.await("its acknowledgement", () -> tape.answered.size() == 1);
            assertThat(connections).endsWith(connection);
            rig.sites.succeeded();
        }
    }

    @Test
    void shouldOpenNoStreamToReachTheNewLeader() {
        try (ClientsOfThreeSites rig = new ClientsOfThreeSites("preconnected");
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(rig.sites.aeronDirectory("clients")))) {
            rig.start(2);
            final EventTape tape = new EventTape();
            final ExchangeClient client = rig.open(rig.config(2, tape));
            final long opened = aeron.nextCorrelationId();
            rig.await("streams to both followers", () -> ingressLimits(aeron, opened).filter(l -> l > 0).count() == 2);
            final long killed = aeron.nextCorrelationId();
            rig.sites.process(rig.sites.awaitLeader()).kill();

            rig.await("the logon", () -> client.counter(ClientCounter.LOGONS) == 2);
            rig.await("room for an order", () -> rig.submit(client, Side.BUY) > 0);
            rig.await("its acknowledgement", () -> tape.answered.size() == 1);
            assertThat(ingressLimits(aeron, killed)).isEmpty();
            rig.sites.succeeded();
        }
    }

    /** Returns the limits of the ingress publications registered after an id. A limit is 0 until it connects. */
    private static LongStream ingressLimits(final Aeron aeron, final long after) {
        final CountersReader counters = aeron.countersReader();
        return CounterIds.ofType(counters, AeronCounters.DRIVER_PUBLISHER_LIMIT_TYPE_ID)
            .filter(id -> counters.getCounterRegistrationId(id) > after)
            .filter(id -> counters.getCounterLabel(id).contains("everbook-ingress"))
            .mapToLong(counters::getCounterValue);
    }

    private static void claim(final TestCluster sites, final int leader, final long connection) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final int length = new SessionKeepAliveEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .clusterSessionId(connection).limit();
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(sites.aeronDirectory("clients")))) {
            final Publication ingress = aeron.addExclusivePublication(
                "aeron:udp?endpoint=" + sites.ingressEndpoint(leader), AeronCluster.Configuration.ingressStreamId());
            Deadline.await(15, () -> "the refusal of the other sender", () -> ingress.offer(buffer, 0, length) > 0
                && sites.process(leader).err().contains("for another client's connection"));
        }
    }
}
