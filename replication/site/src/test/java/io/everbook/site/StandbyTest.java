package io.everbook.site;

import io.everbook.api.NewOrder;
import io.everbook.client.Credentials;
import io.everbook.embedded.SnapshotFile;
import io.everbook.files.SnapshotInput;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.journal.StreamedRecords;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SnapshotStartEncoder;
import io.everbook.standby.Promotion;
import io.everbook.standby.PromotionReport;
import io.everbook.standby.Standby;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A standby of one member, where the records are not all as they should be.
 */
@Tag(Suite.SYSTEM)
class StandbyTest {
    private static final int DELTA = 3;

    private final TestCluster sites = new TestCluster("standby", "delta");

    @BeforeEach
    void leaveOneMember() {
        sites.set("cluster.members", "alpha=0@" + sites.ingressEndpoint(0));
    }

    @AfterEach
    void close() {
        sites.close();
    }

    @Test
    void shouldHaltWhereItDecidesOtherwiseThanItsSource() {
        sites.start(0);
        final SiteProcess standby = sites.start(DELTA, "plant", "DIVERGENT");
        sites.awaitLeader();
        TestFlow.define(sites);
        try (BareClient trader = new BareClient(sites, "trader", "2:trader")) {
            trader.logon(TestFlow.TRADER);
            trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, 1).limit(9).quantity(13),
                TestFlow.TRADER, 1);
            trader.awaitNumbered(1);
        }

        assertThat(standby.awaitExit(20)).isOne();
        assertThat(standby.err()).contains("this standby has diverged from its source at sequence");
        assertThat(TestFlow.trade(sites, "after", 2, 1)).hasSize(1);
        sites.process(0).kill();
        sites.start(DELTA, "plant", "DIVERGENT");
        sites.await(() -> "a standby", () -> sites.process(DELTA).role().equals("STANDBY"));
        assertThatThrownBy(() -> standby().promote(new Promotion("test")))
            .hasMessageContaining("its last record differs from that of its source");
        sites.succeeded("in its duty cycle");
    }

    @Test
    void shouldBeginBehindASnapshotWhereTheFirstRecordsAreGoneAndBePromotedOnTheFirstRules() throws IOException {
        sites.set("cluster.initialLogicVersion", "1").set("snapshot.interval", "0").start(0);
        sites.start(DELTA);
        sites.awaitLeader();
        TestFlow.define(sites);
        TestFlow.snapshot(sites);
        TestFlow.trade(sites, "before", 1, 5);
        sites.await(() -> "a snapshot", () -> !SnapshotFile.list(sites.directory(0).resolve("snapshots")).isEmpty());
        Stream.of(0, DELTA).forEach(site -> sites.process(site).kill());
        IoUtil.delete(sites.directory(DELTA).toFile(), false);
        dropBeginning(sites.directory(0));
        addDamagedNewerSnapshot(sites.directory(0).resolve("snapshots"));

        Stream.of(0, DELTA).forEach(sites::start);
        sites.awaitReady(DELTA);
        Journals.assertEqual(TestFlow.directories(sites, List.of(0, DELTA)), 1);
        assertThat(sites.process(DELTA).err()).contains("is damaged", "after a snapshot from alpha");

        sites.process(0).kill();
        final Promotion promotion = new Promotion("test");
        assertThatThrownBy(() -> standby().person(Credentials.of("2:trader".getBytes(US_ASCII))).promote(promotion))
            .hasMessageContaining("a SYSTEM key of the operator");
        sites.set("cluster.secret", "guessed");
        assertThatThrownBy(() -> standby().promote(promotion)).hasMessageContaining("different cluster secret");
        sites.set("cluster.secret", "between sites");
        assertThat(standby().promote(promotion).sessions()).last()
            .extracting(PromotionReport.Session::keptCommand).isEqualTo(5L);
        assertThat(TestFlow.trade(sites, "after", 6, 1)).hasSize(1);
        sites.succeeded();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldFollowThoughItsRecordsTakeLongerToOpenThanTheDriverWaitsForAClient() {
        sites.start(0);
        sites.start(DELTA, "slow", "11");
        sites.awaitLeader();
        TestFlow.define(sites);
        sites.awaitReady(DELTA);

        Journals.assertEqual(TestFlow.directories(sites, List.of(0, DELTA)), 1);
        sites.succeeded();
    }

    private Standby standby() {
        return new Standby(SiteConfig.load(sites.writeConfig(DELTA)));
    }

    private static void addDamagedNewerSnapshot(final Path snapshots) throws IOException {
        final Path sound = SnapshotFile.list(snapshots).get(0);
        final long sequence = SnapshotFile.sequenceOf(sound) + 1;
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.readAllBytes(sound));
        new SnapshotStartEncoder().wrap(bytes, Long.BYTES + SnapshotInput.FRAME + MessageHeaderEncoder.ENCODED_LENGTH)
            .sequence(sequence);
        Files.write(snapshots.resolve("snapshot-%020d.everbook".formatted(sequence)), bytes.byteArray());
    }

    /** As retention does, without the minutes that it takes. */
    private static void dropBeginning(final Path site) throws IOException {
        final SnapshotFile snapshot = SnapshotFile.load(SnapshotFile.list(site.resolve("snapshots")).get(0));
        final Path whole = Files.move(site.resolve("journal"), site.resolve("whole"));
        try (JournalReader from = JournalReader.open(whole); JournalWriter to =
            JournalWriter.open(JournalConfig.builder().directory(site.resolve("journal")).conclude())) {
            to.beginAt(snapshot.sequence() + 1, snapshot.chain());
            from.seek(snapshot.sequence() + 1);
            for (final RecordView record = new RecordView(); from.next(record);) {
                new StreamedRecords(to, "whole").onPart(record.buffer(), record.offset(), record.length());
            }
        }
    }
}
