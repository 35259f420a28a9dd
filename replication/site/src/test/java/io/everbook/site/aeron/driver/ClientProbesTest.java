package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.SendChannelEndpoint;
import io.everbook.logging.Log;
import io.everbook.site.Deadline;
import io.everbook.site.IpEndpoint;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteTimers;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.ClientReach;
import io.everbook.site.state.ClientStream;
import io.everbook.site.state.SendFailures;
import io.everbook.site.state.StandbyReach;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

/** A member's media driver, and a client's unmodified one that can lose each of the four flows between them. */
@Tag(Suite.MEDIUM)
class ClientProbesTest {
    private static final int RESPONSES = 102;
    private static final int REQUESTS = AeronCluster.Configuration.ingressStreamId();
    private static final long HOST = 1L << 58;

    private final String ingress = FreePorts.endpoint();
    private final String egress = FreePorts.endpoint();
    private final StatusMetrics metrics = new StatusMetrics();
    private final ClientReach reach = new ClientReach(metrics);
    private final StandbyReach standbys = new StandbyReach();
    private final MediaDriver memberDriver = MediaDriver.launch(member());
    private final Aeron member = connect(memberDriver);
    private final MediaDriver clientDriver = MediaDriver.launch(client());
    private final Aeron client = connect(clientDriver);
    private volatile Flow lost;

    private enum Flow {
        TO_INGRESS, FROM_INGRESS, TO_RESPONSE_SOCKET, FROM_RESPONSE_SOCKET
    }

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(client, clientDriver, member, memberDriver);
    }

    @Test
    void shouldReachAClientOnlyWhileAllFourFlowsWork() {
        open(true);
        client.addExclusivePublication("aeron:udp?term-length=64k|endpoint=" + ingress, REQUESTS);

        loseEachFlow();
    }

    @Test
    void shouldMeasureTheIngressPortOfAClientThatKeepsNoStreamToIt() {
        open(false);

        loseEachFlow();
    }

    @Test
    void shouldNotReachAClientWhoseStreamNeverArrives() {
        open(true);

        Deadline.await(30, () -> "an old sample without an ingress stream",
            () -> metrics.value(PeerStatus.CLIENTS_SAMPLED) == HOST && reach.lacksIngress(1, System.nanoTime()));
        assertThat(metrics.value(PeerStatus.CLIENTS_REACHED)).isZero();
        assertThat(metrics.value("clientHeardMsAgo")).isEqualTo(-1);
    }

    /** A dead connection of the same host is in the sample, too. */
    private void open(final boolean isPreconnected) {
        reach.sample(List.of(
            new ClientStream(1, IpEndpoint.address(egress), RESPONSES, "", isPreconnected, HOST),
            new ClientStream(2, IpEndpoint.address(FreePorts.endpoint()), RESPONSES, "", isPreconnected, HOST)),
            System.nanoTime());
        assertThat(metrics.value(PeerStatus.CLIENTS_SAMPLED)).isZero();
        member.addSubscription("aeron:udp?endpoint=" + ingress, REQUESTS);
        client.addSubscription("aeron:udp?endpoint=" + egress, RESPONSES);
        member.addPublication("aeron:udp?term-length=64k|endpoint=" + egress, RESPONSES);
    }

    private void loseEachFlow() {
        for (final Flow flow : Flow.values()) {
            lost = null;
            Deadline.await(30, () -> "the client before " + flow,
                () -> metrics.value(PeerStatus.CLIENTS_REACHED) == HOST);
            lost = flow;
            Deadline.await(30, () -> "the loss of " + flow, () -> metrics.value(PeerStatus.CLIENTS_REACHED) == 0);
            assertThat(metrics.value("clientHeardMsAgo")).isGreaterThanOrEqualTo(350);
        }
    }

    private MediaDriver.Context member() {
        final ConnectionOwners owners = new ConnectionOwners();
        final ClientProbes probes = new ClientProbes(reach, standbys, owners);
        final SendFailures failures = new SendFailures(error -> { }, Log.to(System.out), SystemNanoClock.INSTANCE);
        return AcceleratedClock.give(context(), SiteTimers.of(Map.of()))
            .congestControlSupplier(new StreamLiveness(ingress, SiteTimers.of(Map.of())))
            .sendChannelEndpointSupplier((channel, status, context) ->
                new SiteSender(failures, probes, channel, status, context))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new IngressEndpoint(probes, owners, channel, dispatcher, status, context));
    }

    private MediaDriver.Context client() {
        return context()
            .sendChannelEndpointSupplier((channel, status, context) ->
                new SendChannelEndpoint(channel, status, context) {
                    @Override
                    public int send(final ByteBuffer buffer) {
                        return lost == Flow.TO_INGRESS ? buffer.remaining() : super.send(buffer);
                    }

                    @Override
                    public InetSocketAddress receive(final ByteBuffer buffer) {
                        return unlessLost(super.receive(buffer));
                    }
                })
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new ReceiveChannelEndpoint(channel, dispatcher, status, context) {
                    @Override
                    public int sendTo(final ByteBuffer buffer, final InetSocketAddress to) {
                        final Flow flow = isIngress(to) ? Flow.TO_INGRESS : Flow.TO_RESPONSE_SOCKET;
                        return lost == flow ? buffer.remaining() : super.sendTo(buffer, to);
                    }

                    @Override
                    public InetSocketAddress receive(final ByteBuffer buffer) {
                        return unlessLost(super.receive(buffer));
                    }
                });
    }

    private InetSocketAddress unlessLost(final InetSocketAddress source) {
        return lost == (isIngress(source) ? Flow.FROM_INGRESS : Flow.FROM_RESPONSE_SOCKET) ? null : source;
    }

    private boolean isIngress(final InetSocketAddress address) {
        return IpEndpoint.address(ingress).equals(address);
    }

    private static MediaDriver.Context context() {
        return new MediaDriver.Context().aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true);
    }

    private static Aeron connect(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }
}
