package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.StreamCounter;
import io.aeron.security.CredentialsSupplier;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ManyClientsTest {
    private static final int CLIENTS = 240;
    private static final int AT_ONCE = 20;
    /** The followers already have channels to the first 128 clients, so only the last ones wait for the new leader. */
    private static final int WAITING = 100;
    private static final String LOST = "leader heartbeat timeout";

    @Test
    void shouldHaveOneElectionHoweverManyClientsANewLeaderHas() {
        try (TestCluster sites = new TestCluster("many-clients");
            MediaDriver driver = driver(sites);
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            sites.startAll();
            final List<AeronCluster> clients = connect(sites, aeron);
            final int leader = sites.awaitLeader();
            final long term = clients.get(0).leadershipTermId();
            // The followers also open a channel to the newest connection, which is among the last that were requested.
            final List<AeronCluster> waiting = clients.subList(CLIENTS - WAITING, CLIENTS - AT_ONCE);
            final AeronCluster active = waiting.get(WAITING / 2);
            trade(sites, active);
            final Timing timing = Timing.start();
            sites.process(leader).kill();

            awaitNewLeader(sites, leader, clients);
            assertThat(inOrderOfChannels(sites.aeronDirectory(TestCluster.NAMES.get(active.leaderMemberId())), waiting))
                .as("the one that trades is connected to its new leader first").startsWith(endpoint(active));
            assertThat(clients).extracting(AeronCluster::leadershipTermId).containsOnly(term + 1);
            final List<Long> losses = IntStream.range(0, TestCluster.NAMES.size()).filter(site -> site != leader)
                .mapToObj(site -> sites.process(site).err().lines().filter(line -> line.contains(LOST)).count())
                .toList();
            assertThat(losses).as("how often each site took its leader for lost").doesNotContain(0L);
            timing.atMost("heartbeat timeouts at one site during a failover", Collections.max(losses), 1);
            clients.forEach(CloseHelper::quietClose);
            sites.succeeded();
        }
    }

    /** Journals grow by openings and reports too, so only a record of this connection shows that the sites have it. */
    private static void trade(final TestCluster sites, final AeronCluster client) {
        sites.await(() -> "a message taken", () -> client.offer(new UnsafeBuffer(new byte[64]), 0, 64) > 0);
        sites.await(() -> "every site has decided it", () -> IntStream.range(0, TestCluster.NAMES.size())
            .allMatch(site -> Journals.hasDecidedFrom(sites.directory(site), client.clusterSessionId())));
    }

    private static void awaitNewLeader(final TestCluster sites, final int old, final List<AeronCluster> clients) {
        sites.await(() -> "they know the new leader", () ->
            clients.stream().filter(client -> knowsAnother(client, old)).count() == clients.size());
    }

    /** The clients' endpoints in the order in which a leader opened its channels to them. */
    private static List<String> inOrderOfChannels(final String aeronDirectory, final List<AeronCluster> clients) {
        final Map<String, Long> newest = new HashMap<>(); // a follower opens one too, to name its leader
        ClusterControl.mapCounters(new File(aeronDirectory, CncFileDescriptor.CNC_FILE))
            .forEach((counter, type, key, label) -> {
                if (type == AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID) {
                    newest.merge(endpoint(key.getStringAscii(StreamCounter.CHANNEL_OFFSET)),
                        key.getLong(StreamCounter.REGISTRATION_ID_OFFSET), Math::max);
                }
            });
        return clients.stream().map(ManyClientsTest::endpoint).sorted(Comparator.comparing(newest::get)).toList();
    }

    private static String endpoint(final AeronCluster client) {
        return endpoint(client.egressSubscription().tryResolveChannelEndpointPort());
    }

    /** A counter's key truncates a long channel, which may then not be a valid URI. */
    private static String endpoint(final String channel) {
        return channel.replaceFirst(".*[?|]endpoint=([^|]*).*", "$1");
    }

    private static boolean knowsAnother(final AeronCluster client, final int old) {
        client.pollEgress();
        return client.leaderMemberId() != old;
    }

    private static MediaDriver driver(final TestCluster sites) {
        return MediaDriver.launchEmbedded(new MediaDriver.Context()
            .aeronDirectoryName(sites.aeronDirectory("clients"))
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
            .publicationTermBufferLength(1 << 16)
            .ipcTermBufferLength(1 << 16));
    }

    private static List<AeronCluster> connect(final TestCluster sites, final Aeron aeron) {
        final List<AeronCluster> clients = new ArrayList<>();
        while (clients.size() < CLIENTS) {
            final List<AeronCluster.AsyncConnect> some =
                Stream.generate(() -> AeronCluster.asyncConnect(context(sites, aeron))).limit(AT_ONCE).toList();
            final AeronCluster[] connected = new AeronCluster[AT_ONCE];
            sites.await(() -> "connections", () -> {
                Arrays.setAll(connected, i -> connected[i] == null ? some.get(i).poll() : connected[i]);
                return Stream.of(connected).allMatch(Objects::nonNull);
            });
            clients.addAll(List.of(connected));
            clients.forEach(AeronCluster::sendKeepAlive);
        }
        return clients;
    }

    private static AeronCluster.Context context(final TestCluster sites, final Aeron aeron) {
        return new AeronCluster.Context()
            .aeron(aeron)
            .ingressChannel("aeron:udp")
            .ingressEndpoints(sites.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
            .egressListener((session, timestamp, buffer, offset, length, header) -> { })
            .messageTimeoutNs(TimeUnit.SECONDS.toNanos(30))
            .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(30))
            .credentialsSupplier(new CredentialsSupplier() {
                @Override
                public byte[] encodedCredentials() {
                    return "2:trader".getBytes(StandardCharsets.US_ASCII);
                }

                @Override
                public byte[] onChallenge(final byte[] encodedChallenge) {
                    return new byte[0];
                }
            });
    }
}
