package io.everbook.cli.participants;

import io.everbook.site.TestCluster;
import io.everbook.site.access.NewKey;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static io.everbook.cli.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;

/** Three sites, of which two are short of disk space, and whose operators lose their keys. */
@Tag(Suite.SYSTEM)
class RecoveryOnSitesTest {
    @TempDir
    private Path directory;

    private final TestCluster sites = new TestCluster("recovery").set("timers.profile", "WAN")
        .set("gray.pauseMs", "0").set("gray.commitMs", "0");

    @AfterEach
    void close() {
        sites.close();
    }

    @Test
    void shouldReplaceALostKeyAndResumeOrdersWhenSpaceReturns() throws IOException {
        sites.start(0);
        sites.set("site.diskReserveMb", Integer.toString(Integer.MAX_VALUE)).start(1);
        sites.start(2);
        Files.writeString(directory.resolve("auth"), "1:" + TestCluster.OPERATOR_SECRET);
        sites.awaitLeader();
        sites.await(() -> "the shortage", () -> at(0, "status")
            .matches("(?s).*gamma is short of disk space.*new orders are rejected with NO_SPACE.*"));

        requireDualControl();
        replaceAlicesKey();

        sites.process(2).kill();
        sites.set("site.diskReserveMb", "16").start(2);
        sites.await(() -> "the end of the shortage",
            () -> at(0, "status --json").matches("(?s).*\"ordersRefused\":false.*exit 0"));
        sites.succeeded();
    }

    private void requireDualControl() throws IOException {
        for (final String name : new String[] {"alice", "bob"}) {
            assertThat(as("auth", "participants key 1 " + name + " " + newKey(name)
                + " --rights RISK,MARKET_OPS,SYSTEM")).endsWith("exit 0");
        }
        assertThat(as("alice", "participants revoke 1 auth")).endsWith("exit 0");
        assertThat(as("alice", "participants approval AdjustBalance")).endsWith("exit 0");
    }

    private void replaceAlicesKey() throws IOException {
        final String recover = "participants recover alice " + newKey("alice") + " --reason lost";
        final Path wrongMembers = Files.writeString(directory.resolve("wrong.properties"),
            Files.readString(sites.writeConfig(0)).replace(sites.directory(0).toString(), directory.toString())
                .replace("cluster.members=", "cluster.members=delta=3@127.0.0.1:" + FreePorts.reserve(6) + ";"));

        assertThat(at(1, recover)).contains("approved by beta", "2 of alpha,beta,gamma").endsWith("exit 1");
        assertThat(run(recover + " --config " + wrongMembers)).contains("NOT_AUTHORISED").endsWith("exit 1");
        assertThat(at(2, recover)).contains("in force").endsWith("exit 0");
        assertThat(as("alice", "participants add 7")).endsWith("exit 0");

        final String audit = "audit " + sites.directory(0).resolve("journal");
        sites.await(() -> "the audit trail", () -> run(audit).contains("DefineParticipant"));
        assertThat(run(audit)).containsSubsequence("the host of member 1: RecoverKey name=alice", "AWAITS_APPROVAL",
            "no key: RecoverKey", "NOT_AUTHORISED", "the host of member 2: RecoverKey", "DONE; reason: lost");
    }

    private String newKey(final String name) throws IOException {
        final NewKey key = NewKey.pair();
        Files.writeString(directory.resolve(name), "1:" + key.own());
        return key.known();
    }

    private String as(final String name, final String words) {
        return at(0, words + " --credentials-file " + directory.resolve(name) + " --as-session 1 --reason test");
    }

    private String at(final int site, final String words) {
        return run(words + " --config " + sites.writeConfig(site));
    }
}
