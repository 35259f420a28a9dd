package io.everbook.cli.backup;

import static io.everbook.cli.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.embedded.SnapshotFile;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.site.generation.SyncedFile;
import io.everbook.testing.Suite;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class RestoreOnSitesTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @ValueSource(ints = {MatchingEngine.LOGIC_VERSION, 1})
    void shouldContinueFromASnapshotAtOtherAddressesWithAnotherSecret(final int logicVersion) {
        backUp(logicVersion);
        try (TestCluster sites = new TestCluster("restored").set("cluster.secret", "another secret")) {
            final Path config = sites.writeConfig(1);
            assertThat(run("restore --from-newest-snapshot --reason fire --from " + target + " --config " + config))
                .contains(logicVersion == 1 ? "upgrade commit" : "Instruments are halted").endsWith("exit 0");
            sites.start(1);
            sites.await(() -> "the restored site", () -> sites.process(1).tail().contains("confirmation from"));
            assertThat(run("restore --from " + target + " --config " + sites.writeConfig(0)))
                .contains("beta is running in generation 289").endsWith("exit 1");
            assertThat(run("restore --journal-only --from " + target + " --config " + sites.writeConfig(0)))
                .contains("alpha holds sequences 1 to ").endsWith("exit 0");
            sites.start(0);
            sites.start(2);
            TestFlow.ALL.forEach(sites::awaitReady);
            final Path key = config.resolveSibling("operator");
            SyncedFile.write(key, "1:" + TestCluster.OPERATOR_SECRET);
            sites.await(() -> "the upgrade", () -> run("upgrade commit --as-session 1 --reason grow --config " + config
                + " --credentials-file " + key).endsWith("exit 0"));
            sites.await(() -> "three members", () -> run("promote --planned --site alpha --members alpha,beta,gamma"
                + " --reason grow --config " + config).endsWith("exit 0"));

            TestFlow.trade(sites, "after", 11, 1);
            assertThat(run("audit " + sites.directory(1).resolve("journal"))).contains("restore: fire");
            assertThat(run("backup --to " + target + " --dir " + sites.directory(1))).endsWith("exit 0");
            sites.process(2).kill();
            IoUtil.delete(sites.directory(2).toFile(), false);
            assertThat(run("restore --journal-only --from " + target + " --config " + sites.writeConfig(2)))
                .endsWith("exit 0");
            sites.start(2);
            sites.awaitReady(2);
            for (final int filled : new int[] {0, 2}) {
                try (JournalReader journal = JournalReader.open(sites.directory(filled).resolve("journal"))) {
                    assertThat(journal.firstSequence()).isOne();
                }
            }
            assertThat(run("backup verify --from " + target)).doesNotContain("generation 0").endsWith("exit 0");
            sites.succeeded();
        }
    }

    private void backUp(final int logicVersion) {
        try (TestCluster sites = new TestCluster("backed-up")) {
            sites.set("cluster.initialLogicVersion", Integer.toString(logicVersion)).startAll();
            TestFlow.define(sites);
            final Path leader = sites.directory(sites.awaitLeader());
            assertThat(run("backup --to " + target + " --dir " + leader)).endsWith("exit 0");
            // The file that 'replace' leaves. The restored sites must use their own addresses instead.
            SyncedFile.write(leader.resolve("sites"), "1 alpha=0@" + sites.ingressEndpoint(0) + "\n");
            TestFlow.trade(sites, "before", 1, 10);
            TestFlow.snapshot(sites);
            sites.await(() -> "a snapshot", () -> !SnapshotFile.list(leader.resolve("snapshots")).isEmpty());
            assertThat(run("backup --to " + target + " --dir " + leader)).endsWith("exit 0");
            sites.succeeded();
        }
    }
}
