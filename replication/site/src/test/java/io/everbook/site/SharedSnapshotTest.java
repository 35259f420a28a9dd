package io.everbook.site;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.api.NewOrder;
import io.everbook.embedded.SnapshotFile;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class SharedSnapshotTest {
    /** Makes a snapshot that is larger than the copy's flow control window. */
    private static final int ORDERS = 6_000;
    private static final String SEQUENCE = "snapshotSequence";
    private static final String ENGINE = "snapshotEngine";

    private final TestCluster sites = new TestCluster("shared-snapshot").set("snapshot.interval", "3000")
        .set("snapshot.keep", "50").set("timers.profile", "WAN");
    private SiteSurvey survey;
    private BareClient trader;
    private int number;
    private long orderedAfter = -1;

    @Test
    void shouldShareSnapshotsRestartFromOneAndOutliveTheWriter() {
        try (sites) {
            sites.startAll();
            TestFlow.define(sites);
            try (BareClient client = new BareClient(sites, "trader", "2:trader");
                SiteSurvey opened = new SiteSurvey(SiteConfig.load(sites.writeConfig(0)), "127.0.0.1")) {
                trader = client;
                survey = opened;
                trader.logon(TestFlow.TRADER);
                trader.awaitSignals(1);
                while (number < ORDERS) {
                    order(50);
                }
                shareAndFail(sites.awaitLeader());
            }
            sites.succeeded();
        }
    }

    private void shareAndFail(final int leader) {
        final int writer = leader == 2 ? 1 : 2;
        final int other = 3 - leader - writer;
        await("one second engine", leader,
            () -> metric(writer, ENGINE) == 1 && metric(leader, ENGINE) == 0 && metric(other, ENGINE) == 0);
        final long released = Journals.lastSequence(sites.directory(leader));
        final long position = survey.statuses().get(other).logPosition();
        await("a fetched snapshot", leader, () -> metric(leader, SEQUENCE) > released
            && metric(other, SEQUENCE) > released && logSnapshotPosition(other) > position);
        sites.process(other).kill();
        for (final int site : List.of(leader, other)) {
            final Path file = SnapshotFile.list(snapshots(site)).get(0);
            assertThat(file).hasSameBinaryContentAs(snapshots(writer).resolve(file.getFileName()));
            assertThat(metric(site, ENGINE)).as(sites.describe()).isZero();
        }

        sites.start(other);
        await("the restart", leader, () -> sites.process(other).isReady());
        assertThat(sites.process(other).out()).contains("restored sequence=");
        assertThat(sites.process(other).err()).doesNotContain("skipping an engine snapshot");

        sites.process(writer).kill();
        final long killed = Journals.lastSequence(sites.directory(leader));
        await("snapshots without the writer", leader,
            () -> metric(leader, SEQUENCE) > killed && metric(other, SEQUENCE) > killed);
        Journals.assertEqual(TestFlow.directories(sites, List.of(leader, other)), killed);
    }

    /** An idle exchange takes no snapshots, so every new status of the leader prompts an order. */
    private void await(final String what, final int leader, final BooleanSupplier condition) {
        sites.await(() -> what, () -> {
            survey.poll();
            final PeerStatus status = survey.statuses().get(leader);
            if (status != null && status.correlationId() != orderedAfter) {
                orderedAfter = status.correlationId();
                order(1);
            }
            return condition.getAsBoolean();
        });
    }

    private void order(final int count) {
        for (int i = 0; i < count; i++) {
            number++;
            trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, number).limit(100).quantity(1),
                TestFlow.TRADER, number);
        }
        trader.awaitNumbered(number);
        survey.poll();
    }

    private long metric(final int site, final String name) {
        final PeerStatus status = survey.statuses().get(site);
        return status == null ? -1 : status.figures().getOrDefault(name, -1L);
    }

    private long logSnapshotPosition(final int site) {
        try (RecordingLog log = new RecordingLog(sites.directory(site).resolve("cluster").toFile(), false)) {
            final RecordingLog.Entry newest = log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            return newest == null ? 0 : newest.logPosition;
        }
    }

    private Path snapshots(final int site) {
        return sites.directory(site).resolve("snapshots");
    }
}
