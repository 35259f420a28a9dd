package io.everbook.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.everbook.cli.Commands;
import io.everbook.client.history.Lineage;
import io.everbook.site.Deadline;
import io.everbook.site.Quarantine;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.generation.BackupMarker;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.protocol.History;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Promotions and restores that leave several branches in a target. Forced restores do not wait for survivors. */
@Tag(Suite.MEDIUM)
class BranchesTest {
    private static final int PROMOTED = 33;

    @TempDir
    private Path root;
    private final List<ScriptedSite> opened = new ArrayList<>();
    /** Each reading advances it by a millisecond. It starts in the past, because a restore reads the real clock. */
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);
    private int directories;
    private Path target;
    private ObjectStore store;
    private Path restored;
    private ScriptedSite member;

    @BeforeEach
    void startExchange() {
        target = root.resolve("target");
        store = new DirectoryStore(target);
        member = open(newDirectory()).start().use(5);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldNotPreferAMistakenPromotionToTheExchangeThatContinued() {
        final ScriptedSite dead = standby().promote(PROMOTED);
        assertThat(backUp(dead)).endsWith("exit 0");
        final String earlierId = member.use(20).id();

        assertThat(backUp(member)).contains(dead.id(), member.id(), "--choose ID").endsWith("exit 1");
        assertThat(BackupMarker.read(member.directory).timeMs()).isZero();
        assertThat(run("backup verify")).endsWith("exit 1");
        assertThat(run("backup prune --keep-days 0")).endsWith("exit 1");
        assertRefused("", dead, member);
        assertThat(run("backup verify --branch " + dead.id())).contains("generation 33").endsWith("exit 0");
        assertRestores("--branch " + member.id(), member);

        backUp(member.use(1));
        assertThat(run("backup branches --choose " + earlierId))
            .contains(member.id() + "  default: generation 0", dead.id() + "  dismissed: generation 33")
            .contains(" used after sequence 8", "unused after sequence 8");
        assertThat(backUp(member.use(1))).endsWith("exit 0");
        assertThat(run("backup verify")).endsWith("exit 0");
        assertRestores("", member);
        assertThat(backUp(dead)).contains("would return another branch").endsWith("exit 1");
        assertRestores("", member);

        backUp(dead.idle());
        assertRefused("", dead, member);
    }

    @Test
    void shouldFindAMistakenPromotionInATargetWithoutAnnouncements() {
        final ScriptedSite dead = standby().promote(PROMOTED);
        backUp(dead);
        backUp(member.idle());
        IoUtil.delete(target.resolve("heads").toFile(), false);

        assertRefused("", dead, member);
    }

    @Test
    void shouldFindAMistakenPromotionWhoseClockIsAhead() {
        final ScriptedSite dead = standby();
        dead.clock = () -> tick() + TimeUnit.HOURS.toNanos(8);
        backUp(dead.promote(PROMOTED));

        assertThat(backUp(member.use(1))).endsWith("exit 1");
        assertThat(run("backup verify")).endsWith("exit 1");
        assertRefused("", dead, member);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowAPromotionUnlessTheOldMembersWereUsedAfterIt(final boolean isSplitBrain) {
        final ScriptedSite promoted = standby();
        member.use(10);
        promoted.promote(PROMOTED);
        backUp(member.use(isSplitBrain ? 1 : 0).idle());

        assertThat(backUp(promoted.use(1))).endsWith(isSplitBrain ? "exit 1" : "exit 0");
        if (isSplitBrain) {
            assertRefused("", member, promoted);
        } else {
            assertRestores("", promoted);
            assertRefused("--to-sequence " + promoted.engine.sequence(), member, promoted);
            assertRefused("--to-sequence " + member.engine.sequence(), member, promoted);
            assertThat(restore("--to-sequence 8")).endsWith("exit 0");
        }
    }

    @Test
    void shouldKeepTwoBranchesOfOneGenerationNumberApart() {
        final ScriptedSite first = standby().promote(PROMOTED).use(2);
        final long quarantined = first.engine.sequence() + 1;
        backUp(first);
        final ScriptedSite second = standby().promote(PROMOTED).use(8);
        Quarantine.load(second.directory).add(second.directory, quarantined, "on the second branch only");
        assertThat(backUp(second)).endsWith("exit 1");
        first.clock = () -> nowNs - TimeUnit.MILLISECONDS.toNanos(5);
        backUp(first.use(2));

        assertRefused("", first, second);
        assertRestores("--branch " + first.id(), first);
        final Lineage lineage = History.parse("", SyncedFile.read(restored.resolve("history"))).lineage();
        assertThat(lineage.kept(PROMOTED)).isEqualTo(first.history().lineage().head());
        assertThat(lineage.relationTo(second.history().lineage())).isEqualTo(Lineage.Relation.NEWER);
        assertThat(restore("--to-sequence " + (quarantined - 1) + " --branch " + second.id())).endsWith("exit 0");
        assertThat(History.parse("", SyncedFile.read(restored.resolve("history"))).lineage().kept(PROMOTED))
            .isEqualTo(second.history().lineage().head());
    }

    @Test
    void shouldNotBridgeAGapWithAnotherBranchOfTheSameGenerationNumber() {
        final ScriptedSite real = standby().promote(PROMOTED).use(2);
        backUp(real);
        final long lastBeforeGap = real.engine.sequence();
        final long hash = real.engine.fullHash();
        final ScriptedSite dead = standby().promote(PROMOTED).use(4);
        backUp(dead);
        final List<Segment> before = new Catalogue(store).segments;
        backUp(real.use(10));
        final List<Segment> lost = new ArrayList<>(new Catalogue(store).segments);
        lost.removeAll(before);
        backUp(real.use(1));
        lost.forEach(segment -> store.delete(segment.name()));

        assertThat(new Branches(store).all).map(each -> Branches.id(each.end)).containsExactly(real.id(), dead.id());
        assertThat(restore("--json --to-sequence " + lastBeforeGap + " --branch " + real.id()))
            .contains(Long.toHexString(hash)).endsWith("exit 0");
    }

    @Test
    void shouldRepeatARestoreToALaterTimeOrSequence() {
        final Instant early = now();
        final long middleHash = member.use(10).engine.fullHash();
        final Instant middle = now();
        backUp(member.use(10));

        final ScriptedSite first = restoreAndStart("--to-time " + early);
        assertThat(run("backup verify")).contains(member.id() + "  replaced").endsWith("exit 0");
        assertRestores("", first);
        assertThat(restore("--json --to-time " + middle)).contains(Long.toHexString(middleHash), "\"omitted\":10");
        restoreAndStart("--to-time " + middle);
        assertRestores("--to-sequence " + member.engine.sequence(), member);
    }

    @Test
    void shouldNotDropARestoreThatWasUsedUnlessTheBranchIsNamed() {
        final Instant early = now();
        backUp(member.use(10));
        final Instant later = now();
        final ScriptedSite used = restoreAndStart("--to-time " + early).use(1);
        backUp(used);

        assertRefused("--to-time " + later, member, used);
        assertRestores("--to-time " + now(), used);
        assertRestores("", restoreAndStart("--to-time " + later + " --branch " + member.id()));
    }

    @Test
    void shouldSettleAForkByARestore() {
        final ScriptedSite one = standby().promote(PROMOTED).use(1);
        final ScriptedSite other = standby().promote(PROMOTED + 1).use(1);
        backUp(one);
        backUp(other);
        assertRefused("", one, other);
        assertThat(restore("--to-sequence 8")).endsWith("exit 0");

        assertRestores("", restoreAndStart("--branch " + one.id()));
    }

    @Test
    void shouldWarnRunningBackupsOfBothBranchesUntilOneIsChosen() {
        final ScriptedSite dead = standby();
        final BackupWriter ofMember = new BackupWriter(member.directory, store, text -> { });
        final BackupWriter ofDead = new BackupWriter(dead.directory, store, text -> { });
        ofMember.copy();
        ofDead.copy();
        dead.promote(PROMOTED);
        ofDead.copy();
        final BackupMarker marker = BackupMarker.read(member.directory);

        member.use(1);
        assertThatThrownBy(ofMember::copy).isInstanceOf(BranchException.class);
        assertThatThrownBy(ofDead::copy).isInstanceOf(BranchException.class);
        member.use(1);
        assertThatThrownBy(ofMember::copy).hasMessageContaining(member.id());
        assertThat(BackupMarker.read(member.directory)).isEqualTo(marker);

        run("backup branches --choose " + member.id());
        assertThat(ofMember.copy()).isEqualTo(BackupMarker.read(member.directory).sequence());
        assertThatThrownBy(ofDead::copy).hasMessageContaining("would return another branch");
    }

    @Test
    void shouldKeepFollowingABranchThatIsNotTheDefault() throws Exception {
        final ScriptedSite dead = standby().promote(PROMOTED);
        backUp(dead);
        member.use(1);
        final FutureTask<String> output = new FutureTask<>(
            () -> Commands.run("backup --follow --interval 1 --dir " + member.directory + " --to " + target));
        final Thread follower = new Thread(output);
        follower.start();
        try {
            for (int copy = 0; copy < 2; copy++) {
                final String id = member.use(1).id();
                Deadline.await(60, () -> "the copy of " + id,
                    () -> new Catalogue(store).points.stream().map(Branches::id).anyMatch(id::equals));
            }
            run("backup branches --choose " + member.id());
            Deadline.await(60, () -> "the marker", () -> BackupMarker.read(member.directory).timeMs() > 0);
        } finally {
            follower.interrupt();
        }

        assertThat(output.get()).contains(dead.id(), "copies do not count as a backup", "is up to date");
    }

    @Test
    void shouldFindAnUnannouncedBranchWithinAnHour() {
        final ScriptedSite dead = standby().promote(PROMOTED);
        backUp(member.use(1));
        final BranchWatch watch = new BranchWatch(store, new Source(member.directory));
        final Point stored = new Catalogue(store).points.get(0);
        assertThat(watch.check(stored, 0)).isNull();
        backUp(dead);
        final List<String> heads = PointLog.heads(store).names();
        store.delete(heads.get(heads.size() - 1));

        assertThat(watch.check(stored, TimeUnit.MINUTES.toMillis(59))).isNull();
        assertThat(watch.check(stored, TimeUnit.MINUTES.toMillis(60))).isNotNull();
    }

    @Test
    void shouldRefuseAnIdThatDoesNotNameOneBranch() {
        final String shared = member.id();
        backUp(standby().promote(PROMOTED));
        backUp(member.use(1));

        assertThat(restore("--branch 33")).contains("33 is not the id of a branch", member.id()).endsWith("exit 1");
        assertThat(run("backup branches --choose " + shared)).contains("several branches").endsWith("exit 2");
        assertThat(target.resolve("choices")).doesNotExist();
    }

    private ScriptedSite standby() {
        return open(newDirectory()).replicate(member);
    }

    private ScriptedSite open(final Path directory) {
        opened.add(new ScriptedSite(directory, SiteConfig.load(configure(directory)).engine(), this::tick));
        return opened.get(opened.size() - 1);
    }

    private ScriptedSite restoreAndStart(final String options) {
        assertThat(restore(options)).endsWith("exit 0");
        nowNs = Math.max(nowNs, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        final ScriptedSite site = open(restored).start();
        assertThat(backUp(site)).endsWith("exit 0");
        return site;
    }

    private long tick() {
        nowNs += TimeUnit.MILLISECONDS.toNanos(1);
        return nowNs;
    }

    private Instant now() {
        return Instant.EPOCH.plusNanos(tick());
    }

    private String backUp(final ScriptedSite site) {
        return Commands.run("backup --dir " + site.directory + " --to " + target);
    }

    private String run(final String command) {
        return Commands.run(command + " --from " + target);
    }

    private String restore(final String options) {
        restored = newDirectory();
        return run(("restore --force --config " + configure(restored) + " " + options).strip());
    }

    private void assertRestores(final String options, final ScriptedSite site) {
        assertThat(restore("--json " + options)).contains("\"lastSequence\":" + site.engine.sequence() + ",",
            "\"stateHash\":\"" + Long.toHexString(site.engine.fullHash())).endsWith("exit 0");
    }

    private void assertRefused(final String options, final ScriptedSite one, final ScriptedSite other) {
        assertThat(restore(options)).contains("not obvious", one.id(), other.id(), "--branch ID").endsWith("exit 1");
        assertThat(restored).doesNotExist();
    }

    private Path newDirectory() {
        return root.resolve("site-" + directories++);
    }

    private Path configure(final Path directory) {
        final Path file = root.resolve("a.properties");
        SyncedFile.write(file, String.join("\n", "site.name=a", "site.member=0", "site.dir=" + directory,
            "cluster.members=a=0@127.0.0.1:9000", "cluster.secret=between sites", "engine.maxOrders=64",
            "site.aeronDir=" + root.resolve("aeron"), "auth.1=" + TestCluster.PUBLIC_KEY));
        return file;
    }
}
