package io.everbook.site;

import io.aeron.cluster.RecordingLog;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What Aeron's recording log tells of the terms is how a site that comes back knows where its own log parts from the
 * leader's: a wrong place there, and it cuts off what was committed. So old snapshots go without touching it.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class TermHistoryTest {
    private static final int AWAY = 2;
    private static final List<Integer> STAYED = List.of(0, 1);

    @Test
    void shouldKeepEveryTermWhereOldSnapshotsAreDeleted() {
        try (TestCluster sites = new TestCluster("terms")) {
            // The test counts snapshots, so none may come from the clock.
            sites.set("snapshot.interval", "0").set("snapshot.keep", "2").startAll();
            TestFlow.define(sites);
            sites.process(AWAY).kill();
            TestFlow.trade(sites, "trader-1", 1, 10);
            TestFlow.snapshot(sites);
            for (int i = 0; i < 3; i++) {
                STAYED.forEach(site -> sites.process(site).kill());
                STAYED.forEach(sites::start);
                STAYED.forEach(sites::awaitReady);
            }
            sites.start(AWAY);
            sites.awaitReady(AWAY);
            for (int round = 0; round < 4; round++) {
                TestFlow.trade(sites, "trader-" + (2 + round), 11 + 10 * round, 10);
                TestFlow.snapshot(sites);
                awaitOldestGone(sites, Math.max(0, round - 1));
            }

            TestFlow.ALL.forEach(site -> assertThat(terms(sites, site)).as("terms of site " + site)
                .allMatch(entry -> entry.isValid).hasSizeGreaterThan(3));
            sites.succeeded();
        }
    }

    /** The recordings of a snapshot are two, the first behind the log's own. */
    private static void awaitOldestGone(final TestCluster sites, final int snapshots) {
        for (int recording = 1; recording <= 2 * snapshots; recording++) {
            final Path file = sites.directory(AWAY).resolve("archive").resolve(recording + "-0.rec");
            sites.await(() -> "the end of " + file, () -> !Files.exists(file));
        }
    }

    private static List<RecordingLog.Entry> terms(final TestCluster sites, final int site) {
        try (RecordingLog log = new RecordingLog(sites.directory(site).resolve("cluster").toFile(), false)) {
            return log.entries().stream().filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_TERM).toList();
        }
    }
}
