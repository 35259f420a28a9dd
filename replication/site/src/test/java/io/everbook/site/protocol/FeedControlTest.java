package io.everbook.site.protocol;

import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.MS;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static org.assertj.core.api.Assertions.assertThat;

/** How a standby keeps a feed open, what it reports about it, and when it syncs. */
class FeedControlTest {
    private ScriptedSite site = ScriptedSite.stopped(STANDBY);

    @Test
    void shouldSayWhyItIsNotReady() {
        assertThat(site.start().step().notReady).startsWith("no site responds");
        site.peer(0).agreement = 1L << 32;
        assertThat(site.step().notReady).endsWith("differ from those of site0");
        site.peer(1).holds(21);
        site.peer(2).holds(21);
        assertThat(site.step().notReady).isEqualTo("no leader");
        site.peer(1).leads();
        assertThat(site.step().notReady).isEqualTo("catching up with its source");
        assertThat(site.beacon().hops()).isEqualTo(Beacon.NONE);
        assertThat(site.furthest.site()).isEqualTo(1);

        assertThat(site.append(21).step().notReady).isEmpty();
        assertThat(site.beacon().hops()).isEqualTo(1);
        assertThat(site.beacon().want().source()).isEqualTo(1);
        assertThat(site.events).containsExactly("source=site1");
    }

    @Test
    void shouldAvoidASourceForASecondIfItWithholdsRecords() {
        site.peer(1).leads().delayNs = 50 * MS;
        assertThat(site.start().run(3_000).calls).containsOnlyOnce("openFeed 1").doesNotContain("openFeed -1");
        site.peer(1).holds(30);
        site.run(500).append(21).step();

        assertThat(site.msUntil(() -> site.took("openFeed -1"))).as("500 ms and four round trips").isEqualTo(700);
        assertThat(site.notReady).isEqualTo("site1 is not sending records");
        assertThat(site.msUntil(() -> site.beacon().want().source() == 1)).isEqualTo(1_000);
        assertThat(site.beacon().hops()).isEqualTo(Beacon.NONE);
        assertThat(site.append(22).step().notReady).isEmpty();
        assertThat(site.events).containsExactly("source=site1");
    }

    @Test
    void shouldOpenABrokenFeedAgain() {
        site.peer(1).leads();
        site.start().step().calls.clear();
        site.refusal = FeedRefusal.BROKEN;

        assertThat(site.step().calls).containsExactly("openFeed 1");
    }

    @Test
    void shouldCopyASnapshotOnlyIntoAnEmptyJournal() {
        assertThat(refused(FeedRefusal.DELETED, 1).notReady).startsWith("site1 has deleted the records after 20");
        assertThat(site.took("copySnapshot 1")).isFalse();

        site = ScriptedSite.empty(STANDBY);
        assertThat(refused(FeedRefusal.DELETED, 1).took("copySnapshot 1")).isTrue();
    }

    @Test
    void shouldGiveUpItsRecordsOnlyForASourceThatHasALeader() {
        assertThat(refused(FeedRefusal.OTHER_CHAIN, Beacon.NONE).notReady).contains("has different records");
        assertThat(site.state()).isEqualTo(State.STANDBY);

        assertThat(refused(FeedRefusal.OTHER_CHAIN, 1).state()).isEqualTo(State.SUPERSEDED);
        assertThat(site.reason).startsWith("superseded by the records of its source");
    }

    @Test
    void shouldNoticeAnotherChainInTheBeaconOfItsSource() {
        site.peer(1).leads().last = new RecordId(10, 1);

        assertThat(site.start().step().state()).isEqualTo(State.SUPERSEDED);
    }

    @Test
    void shouldSyncEverySecondExceptJustAfterAMigration() {
        assertThat(msUntilSync(site.start())).isEqualTo(1_000);
        assertThat(msUntilSync(site)).isEqualTo(1_000);

        site.peer(1).in(moved(FIRST, 1, 0b111, RECORDS));
        assertThat(msUntilSync(site.step())).isEqualTo(5_000);
    }

    @ParameterizedTest
    @CsvSource({"3, 8, true", "3, 7, false", "0, 8, true", "0, 0, false"})
    void shouldSyncEvery100MsForAMigrationThatConcernsIt(final int id, final int called, final boolean syncs) {
        site = ScriptedSite.stopped(id).serve(1);
        site.peer(1).called = called;
        site.calls.clear();

        assertThat(site.step().took("startSync")).isEqualTo(syncs);
        assertThat(site.protocol.isUrgent()).isEqualTo(syncs);
        assertThat(site.jump(99).took("startSync")).isFalse();
    }

    private ScriptedSite refused(final FeedRefusal refusal, final int leader) {
        site.peer(1).holds(30).follows(leader);
        site.start().step().refusal = refusal;
        return site.step();
    }

    private static long msUntilSync(final ScriptedSite site) {
        return site.msUntil(() -> site.took("startSync"));
    }
}
