package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveProxy;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a process without credentials can cause at the ports of a running site.
 */
@Tag(Suite.SYSTEM)
class UnauthenticatedRequestsTest {
    private static final String ANY_PORT = "aeron:udp?endpoint=127.0.0.1:0";
    private static final int STREAM = 999;

    private final TestCluster sites = new TestCluster("unauthenticated");
    private final Deque<AutoCloseable> opened = new ArrayDeque<>(List.of(sites));
    private Aeron aeron;
    private int leader;
    private SiteProcess site;
    private SiteConfig config;

    @BeforeEach
    void start() {
        sites.set("timers.profile", "WAN").startAll();
        leader = sites.awaitLeader();
        site = sites.process(leader);
        config = SiteConfig.load(sites.writeConfig(leader));
        aeron = connect(open(MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(sites.aeronDirectory("sender")).dirDeleteOnShutdown(true))).aeronDirectoryName());
    }

    @AfterEach
    void stop() {
        CloseHelper.quietCloseAll(opened);
    }

    @Test
    void shouldNotRespondOnAStreamInsideTheSite() {
        final Subscription inside = connect(config.aeronDirectory()).addSubscription("aeron:ipc", STREAM);

        logOn(ingress(), "aeron:ipc");
        assertThat(archive().connect("aeron:ipc", STREAM, 1)).isTrue();

        sites.await(() -> "both refusals", () -> inside.isConnected()
            || site.err().lines().filter(line -> line.contains("packets to")).count() == 2);
        assertThat(inside.isConnected()).isFalse();
        sites.succeeded();
    }

    @Test
    void shouldIgnoreARequestForTheArchiveSessionOfAnotherSender() {
        final AeronArchive owner = open(AeronArchive.connect(new AeronArchive.Context().aeron(aeron)
            .controlRequestChannel("aeron:udp?endpoint=" + sites.archiveEndpoint(leader))
            .controlResponseChannel(ANY_PORT).credentialsSupplier(config.clusterSecret().supplier())));
        final Subscription responses = aeron.addSubscription(ANY_PORT, STREAM);
        sites.await(() -> "a port", () -> responses.tryResolveChannelEndpointPort() != null);
        final ArchiveProxy other = archive();

        assertThat(other.closeSession(owner.controlSessionId())).isTrue();
        assertThat(other.connect(responses.tryResolveChannelEndpointPort(), STREAM, 1)).isTrue();
        sites.await(() -> "the archive to have read both", responses::isConnected);

        assertThat(owner.getStartPosition(0)).isZero();
        sites.succeeded();
    }

    @Test
    void shouldRefuseLogonsBeforeTheyUseUpTheFileDescriptors() throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("prlimit", "--nofile=512", "--pid",
            Files.readString(sites.directory(leader).resolve("site.lock")).trim()).start().waitFor()).isZero();
        final Publication ingress = ingress();
        final BareClient operator = open(new BareClient(sites, "operator", "1:" + TestCluster.PRIVATE_KEY));

        for (int i = 0; i < 500; i++) {
            final DatagramChannel silent = open(DatagramChannel.open()).bind(new InetSocketAddress("127.0.0.1", 0));
            logOn(ingress, "aeron:udp?endpoint=127.0.0.1:" + silent.socket().getLocalPort());
        }

        sites.await(() -> "refusals", () -> !site.isAlive() || site.err().contains("256 logons refused"));
        assertThat(site.err().lines().filter(line -> line.startsWith("FATAL"))).isEmpty();
        operator.logon(1);
        operator.awaitSignals(1);
        sites.succeeded();
    }

    private void logOn(final Publication ingress, final String responseChannel) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = new SessionConnectRequestEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .responseStreamId(STREAM).version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .responseChannel(responseChannel).putEncodedCredentials(new byte[0], 0, 0).clientInfo("").limit();
        sites.await(() -> "room for a logon", () -> !site.isAlive() || ingress.offer(buffer, 0, length) > 0);
    }

    private Publication ingress() {
        return publication(sites.ingressEndpoint(leader), AeronCluster.Configuration.ingressStreamId());
    }

    private ArchiveProxy archive() {
        return new ArchiveProxy(
            publication(sites.archiveEndpoint(leader), AeronArchive.Configuration.controlStreamId()));
    }

    private ExclusivePublication publication(final String endpoint, final int stream) {
        final ExclusivePublication publication =
            aeron.addExclusivePublication("aeron:udp?term-length=1m|endpoint=" + endpoint, stream);
        sites.await(() -> "a connection to " + endpoint, publication::isConnected);
        return publication;
    }

    private Aeron connect(final String directory) {
        return open(Aeron.connect(new Aeron.Context().aeronDirectoryName(directory)));
    }

    private <T extends AutoCloseable> T open(final T resource) {
        opened.push(resource);
        return resource;
    }
}
