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
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

class LeaderSearchTest {
    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<AeronCluster.AsyncConnect> attempts = new ArrayList<>();
    private MediaDriver driver;
    private Aeron aeron;
    /** A site that listens, and responds only if the test does so for it. */
    private Subscription site;

    @BeforeEach
    void start(@TempDir final Path directory) {
        driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(directory.resolve("driver").toString()));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        site = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", AeronCluster.Configuration.ingressStreamId());
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void shouldKeepItsAttemptsWhileNoSiteListens() throws IOException {
        try (DatagramSocket silent = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0));
            LeaderSearch search = search("127.0.0.1:" + silent.getLocalPort())) {
            search.awaitSite(SECONDS.toNanos(8));

            assertThat(attemptsAt(search, 7_000)).isOne();
            assertThatThrownBy(() -> attemptsAt(search, 9_000)).hasMessageContaining("no leader was found");
        }
    }

    @Test
    void shouldWaitFiveRoundTripsForADistantSite() {
        try (LeaderSearch search = search(site.resolvedEndpoint())) {
            clock.update(MILLISECONDS.toNanos(300));
            pollUntil(search, search::isAnyReached);

            assertThat(attemptsAt(search, 1_700)).isOne();
            assertThatThrownBy(() -> attemptsAt(search, 1_900)).hasMessageContaining("no leader was found");
        }
    }

    @Test
    void shouldAskAgainAfterARedirectToALeaderThatDoesNotListen() throws IOException {
        try (DatagramSocket paused = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0));
            LeaderSearch search = search(site.resolvedEndpoint())) {
            clock.update(MILLISECONDS.toNanos(100));
            pollUntil(search, () -> {
                site.poll((buffer, offset, length, header) ->
                    redirect(buffer, offset, "1=127.0.0.1:" + paused.getLocalPort()), 1);
                return search.isAnyReached() && attempts.stream().noneMatch(LeaderSearch::hasReached);
            });

            assertThat(attemptsAt(search, 340)).isOne();
            assertThat(attemptsAt(search, 360)).isEqualTo(2);
        }
    }

    @Test
    void shouldAskAgainIfANearSiteListensButDoesNotRespond() {
        try (LeaderSearch search = search(site.resolvedEndpoint())) {
            pollUntil(search, search::isAnyReached);

            final int spread = attemptsAt(search, 240);
            assertThat(attemptsAt(search, 260)).isEqualTo(spread + 1);
        }
    }

    private static void pollUntil(final LeaderSearch search, final BooleanSupplier condition) {
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
            while (!condition.getAsBoolean()) {
                search.poll();
            }
        });
    }

    private int attemptsAt(final LeaderSearch search, final long ms) {
        clock.update(MILLISECONDS.toNanos(ms));
        assertThat(search.poll()).isNull();
        return attempts.size();
    }

    private void redirect(final DirectBuffer buffer, final int offset, final String leader) {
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

    private LeaderSearch search(final String endpoint) {
        final List<SiteAddress> sites = List.of(new SiteAddress(0, endpoint, endpoint));
        final LeaderSearch search = new LeaderSearch(sites, this::attempt, clock, sites);
        search.limit(SECONDS.toNanos(1));
        return search;
    }

    private AeronCluster.AsyncConnect attempt(final String endpoints) {
        attempts.add(AeronCluster.asyncConnect(new AeronCluster.Context().aeron(aeron)
            .ingressChannel(IngressStream.CHANNEL).ingressEndpoints(endpoints)
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0").messageTimeoutNs(HOURS.toNanos(1))));
        return attempts.get(attempts.size() - 1);
    }
}
