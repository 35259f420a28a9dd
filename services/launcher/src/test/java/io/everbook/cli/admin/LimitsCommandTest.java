package io.everbook.cli.admin;

import io.aeron.cluster.ClusterTool;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.everbook.site.BareClient;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteStatuses;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.everbook.cli.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The limits of three sites and a standby, from an operator's side and from that of clients.
 */
@Tag(Suite.SYSTEM)
class LimitsCommandTest {
    private static final String OPERATOR = "1:" + TestCluster.OPERATOR_SECRET;
    private static final List<Integer> MEMBERS = List.of(0, 1, 2);
    private static final int FIRST = 5;

    @TempDir
    private Path directory;
    private final TestCluster sites = new TestCluster("limits", "delta").set("timers.profile", "METRO")
        .set("engine.maxConnections", Integer.toString(FIRST));
    private final List<BareClient> clients = new ArrayList<>();
    private Path config;
    private int names;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(clients);
        sites.close();
    }

    @Test
    void shouldLetMoreClientsInAfterARaiseAndAfterARestartFromASnapshot() throws IOException {
        sites.startAll();
        config = sites.writeConfig(0);
        Files.writeString(directory.resolve("auth"), OPERATOR);
        letInExactly(FIRST - MEMBERS.size());

        raise();
        letInExactly(7 - MEMBERS.size());

        restartFromASnapshot();
        letIn(7 - MEMBERS.size());
        sites.succeeded();
    }

    private void raise() {
        assertThat(run("limits --config " + config)).containsPattern("(?m)^connections +5$").endsWith("exit 0");
        assertThat(operate("limits --orders 2000000 --connections 4"))
            .contains("--connections 4: a limit cannot be lowered, and the current value is 5", "exit 2");
        assertThat(operate("limits --accounts 20000000")).contains("must be in 1..16777215", "exit 2");
        assertThat(operate("limits --orders 2000000 --participants 5001 --sessions 5002 --connections 7"
            + " --instruments 5003 --accounts 5004 --json")).contains("\"done\":true", "exit 0");
        sites.await(() -> "the figure on every site", () -> sitesTelling(7) == 4);
        assertThat(run("limits --json --config " + config)).contains("{\"orders\":2000000,\"participants\":5001,"
            + "\"sessions\":5002,\"connections\":7,\"instruments\":5003,\"accounts\":5004}");
    }

    private long sitesTelling(final long connections) {
        return SiteStatuses.ask(SiteConfig.load(config), "127.0.0.1", TimeUnit.SECONDS.toNanos(2)).values().stream()
            .filter(status -> status.figures().getOrDefault("limitConnections", 0L) == connections).count();
    }

    private void restartFromASnapshot() {
        assertThat(ClusterTool.snapshot(cluster(sites.awaitLeader()), System.out)).isTrue();
        sites.await(() -> "a snapshot on every member", () -> MEMBERS.stream().allMatch(this::hasSnapshot));
        MEMBERS.forEach(site -> sites.process(site).kill());
        MEMBERS.forEach(sites::start);
        MEMBERS.forEach(sites::awaitReady);
    }

    private boolean hasSnapshot(final int site) {
        try (RecordingLog log = new RecordingLog(cluster(site), false)) {
            return log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID) != null;
        }
    }

    private File cluster(final int site) {
        return sites.directory(site).resolve("cluster").toFile();
    }

    private void letInExactly(final int count) {
        letIn(count);
        assertThat(connects()).as("one more than " + count).isFalse();
        CloseHelper.closeAll(clients);
        clients.clear();
    }

    /** Who was killed, or whose last word was lost, keeps a place until it times out. */
    private void letIn(final int count) {
        sites.await(() -> count + " clients, not " + clients.size(), () -> connects() && clients.size() == count);
    }

    private boolean connects() {
        clients.forEach(client -> client.cluster().sendKeepAlive());
        try {
            return clients.add(new BareClient(sites, "client-" + names++, OPERATOR));
        } catch (final AeronException ex) {
            assertThat(ex).hasMessageContaining(ConsensusModule.Configuration.SESSION_LIMIT_MSG);
            return false;
        }
    }

    private String operate(final String words) {
        return run(words + " --config " + config + " --credentials-file " + directory.resolve("auth")
            + " --as-session 1 --reason growth");
    }
}
