package io.everbook.cli.admin;

import io.everbook.cli.Commands;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

/** Three sites at logic version 1, at which clusters of earlier releases started. */
@Tag(Suite.SYSTEM)
class UpgradeCommandTest {
    @TempDir
    private Path directory;

    private final TestCluster sites = new TestCluster("upgrade", "delta").set("cluster.standbys", "")
        .set("cluster.initialLogicVersion", "1").set("timers.profile", "METRO");

    @Test
    void shouldEnableTheCommandsThatAskForIt() throws IOException {
        Files.writeString(directory.resolve("auth"), "1:" + TestCluster.OPERATOR_SECRET);
        final String key = "participants key 1 alice " + TestCluster.PUBLIC_KEY;
        try (sites) {
            TestFlow.ALL.forEach(sites::start);
            sites.await(() -> "the warning", () -> run("status").matches("(?s).*version 1 is outdated.*exit 0"));

            assertThat(operate("limits --orders 2000000")).contains("run 'everbook upgrade commit'", "exit 1");
            assertThat(run("replace --site alpha --with delta@" + sites.ingressEndpoint(3)))
                .contains("upgrade commit", "exit 1");
            assertThat(run("promote --planned --members alpha,beta --reason early"))
                .contains("upgrade commit", "exit 1");
            assertThat(operate(key)).contains("upgrade commit", "exit 1");
            assertThat(operate(key + " --rights trader,withdraw"))
                .contains("check for logic version 7: UNKNOWN_TEMPLATE", "exit 1");

            sites.await(() -> "the upgrade", () -> operate("upgrade commit").endsWith("exit 0"));

            assertThat(operate(key + " --rights trader,withdraw")).endsWith("exit 0");
            assertThat(operate("limits --orders 2000000")).endsWith("exit 0");
            assertThat(run("status")).doesNotContain("outdated");
            assertThat(Commands.run("audit " + sites.directory(sites.awaitLeader()).resolve("journal")))
                .containsSubsequence("DefineKey name=alice", "UNKNOWN_TEMPLATE; reason: ticket", "ChangeLogicVersion");
            sites.succeeded();
        }
    }

    private String operate(final String words) {
        return run(words + " --as-session 1 --reason ticket --credentials-file " + directory.resolve("auth"));
    }

    private String run(final String words) {
        return Commands.run(words + " --config " + sites.writeConfig(0));
    }
}
