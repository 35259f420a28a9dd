package io.everbook.examples;

import io.everbook.api.JvmFlags;
import io.everbook.cli.Everbook;
import io.everbook.console.Console;
import io.everbook.site.SiteConfig;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the client and the console against three site processes, and kills the leader while orders are sent. */
@Tag(Suite.SYSTEM)
@Timeout(180)
class ClusterExamplesTest {
    private static final int ORDERS = 20;
    private static final String LEADER = "the leader is site ";
    private static final String SECRET_SHA256 = "1ec1c26b50d5d3c58d9583181af8076655fe00756bf7285940ba3670f99fcba0";

    @TempDir
    private Path directory;
    private final List<Process> sites = new ArrayList<>();

    @AfterEach
    void stopSites() {
        sites.forEach(site -> site.destroyForcibly().onExit().join());
    }

    @Test
    void shouldDecideEveryOrderOnceAcrossAFailover() throws Exception {
        final String members = String.join(";", IntStream.range(0, 3)
            .mapToObj(id -> "site" + id + "=" + id + "@127.0.0.1:" + FreePorts.reserve(6)).toList());
        for (int id = 0; id < 3; id++) {
            startSite(id, members);
        }
        final Path key = Files.writeString(directory.resolve("operator.key"), "1:s3cret\n");
        try (Output output = new Output()) {
            final CompletableFuture<Void> client =
                output.start(FailoverClient::main, members, "127.0.0.1", key, ORDERS);
            output.await(client, "session 2, command 2:");
            final int killed = leader(output);
            sites.get(killed).destroyForcibly();
            client.get();

            assertThat(leader(output)).isNotEqualTo(killed);
            assertThat(output.lines()).filteredOn(line -> line.startsWith("session 2"))
                .map(line -> line.replaceFirst(" at sequence \\d+", "")).isEqualTo(
                    IntStream.rangeClosed(1, ORDERS).mapToObj(n -> "session 2, command " + n + ": NONE").toList());
            assertConsoleServesMetrics(leader(output));

            output.start(RemoteOrder::main, members, "127.0.0.1", key).get();
            assertThat(output.lines()).contains("NONE, bids: [Level[price=10005, quantity=30]]");
        }
    }

    private void assertConsoleServesMetrics(final int id) throws Exception {
        try (Console console = EmbeddedConsole.start(SiteConfig.load(directory.resolve(id + ".properties")),
            new InetSocketAddress("127.0.0.1", 0), new PrometheusRegistry())) {
            final HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + console.port() + "/metrics")).build();
            assertThat(HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body())
                .contains("everbook_disk_free_bytes");
        }
    }

    private static int leader(final Output output) {
        return output.lines().stream().filter(line -> line.startsWith(LEADER))
            .map(line -> Integer.parseInt(line.substring(LEADER.length()))).reduce((first, last) -> last).orElseThrow();
    }

    private void startSite(final int id, final String members) throws IOException {
        final Path config = Files.write(directory.resolve(id + ".properties"), List.of("site.name=site" + id,
            "site.dir=" + directory.resolve("site" + id), "site.aeronDir=" + directory.resolve("driver" + id),
            "site.warmUp=0", "cluster.members=" + members, "cluster.secret=shared-by-the-sites",
            "site.member=" + id, "auth.1=" + SECRET_SHA256));
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.required());
        command.addAll(Suite.SITE_GC_FLAGS);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Dchronicle.analytics.disable=true",
            "-cp", System.getProperty("java.class.path"), Everbook.class.getName(),
            "site", "--config", config.toString()));
        sites.add(new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT).start());
    }
}
