package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionEventEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

class LeaderSearchTest {
    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<AeronCluster.AsyncConnect> attempts = new ArrayList<>();

    @Test
    void shouldKeepItsAttemptsWhileNoSiteListens(@TempDir final Path directory) throws IOException {
        try (DatagramSocket silent = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0));
            MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
                .aeronDirectoryName(directory.resolve("driver").toString()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            LeaderSearch search = search(aeron, "127.0.0.1:" + silent.getLocalPort())) {
            search.limit(SECONDS.toNanos(1));
            search.awaitSite(SECONDS.toNanos(8));

            clock.update(SECONDS.toNanos(7));
            assertThat(search.poll()).isNull();
            assertThat(attempts).hasSize(1);

            clock.update(SECONDS.toNanos(9));
            assertThatThrownBy(search::poll).hasMessageContaining("no leader was found");
        }
    }

    @Test
    void shouldWaitFiveRoundTripsForADistantSite(@TempDir final Path directory) {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(directory.resolve("driver").toString()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            Subscription site = aeron.addSubscription(
                "aeron:udp?endpoint=127.0.0.1:0", AeronCluster.Configuration.ingressStreamId());
            LeaderSearch search = search(aeron, site.resolvedEndpoint())) {
            search.limit(SECONDS.toNanos(1));
            clock.update(MILLISECONDS.toNanos(300));
            assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
                while (!search.isAnyReached()) {
                    search.poll();
                }
            });

            clock.update(MILLISECONDS.toNanos(1_700));
            assertThat(search.poll()).isNull();

            clock.update(MILLISECONDS.toNanos(1_900));
            assertThatThrownBy(search::poll).hasMessageContaining("no leader was found");
        }
    }

    @Test
    void shouldAskAgainAfterARedirectToALeaderThatDoesNotListen(@TempDir final Path directory) throws IOException {
        try (DatagramSocket paused = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0));
            MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
                .aeronDirectoryName(directory.resolve("driver").toString()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            Subscription follower = aeron.addSubscription(
                "aeron:udp?endpoint=127.0.0.1:0", AeronCluster.Configuration.ingressStreamId());
            LeaderSearch search = search(aeron, follower.resolvedEndpoint())) {
            search.limit(SECONDS.toNanos(1));
            clock.update(MILLISECONDS.toNanos(100));
            assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
                while (!search.isAnyReached() || attempts.stream().anyMatch(LeaderSearch::hasReached)) {
                    search.poll();
                    follower.poll((buffer, offset, length, header) ->
                        redirect(aeron, buffer, offset, "1=127.0.0.1:" + paused.getLocalPort()), 1);
                }
            });

            clock.update(MILLISECONDS.toNanos(340));
            assertThat(search.poll()).isNull();
            assertThat(attempts).hasSize(1);

            clock.update(MILLISECONDS.toNanos(360));
            assertThat(search.poll()).isNull();
            assertThat(attempts).hasSize(2);
        }
    }

    private static void redirect(final Aeron aeron, final DirectBuffer buffer, final int offset, final String leader) {
        final SessionConnectRequestDecoder request =
            new SessionConnectRequestDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final UnsafeBuffer event = new UnsafeBuffer(new byte[256]);
        final int length = new SessionEventEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
            .correlationId(request.correlationId()).code(EventCode.REDIRECT).leaderMemberId(1).detail(leader).limit();
        final Publication egress = aeron.addPublication(request.responseChannel(), request.responseStreamId());
        while (egress.offer(event, 0, length) < 0 && !egress.isClosed()) {
            Thread.yield();
        }
    }

    private LeaderSearch search(final Aeron aeron, final String endpoint) {
        final List<SiteAddress> sites = List.of(new SiteAddress(0, endpoint, endpoint));
        return new LeaderSearch(sites, endpoints -> attempt(aeron, endpoints), clock, sites);
    }

    private AeronCluster.AsyncConnect attempt(final Aeron aeron, final String endpoints) {
        attempts.add(AeronCluster.asyncConnect(new AeronCluster.Context().aeron(aeron)
            .ingressChannel(IngressStream.CHANNEL).ingressEndpoints(endpoints)
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0").messageTimeoutNs(HOURS.toNanos(1))));
        return attempts.get(attempts.size() - 1);
    }
}
