package io.everbook.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.everbook.api.EverbookException;
import io.everbook.cli.Commands;
import io.everbook.embedded.Retention;
import io.everbook.site.Deadline;
import io.everbook.site.Quarantine;
import io.everbook.site.generation.BackupMarker;
import io.everbook.site.generation.Generation;
import io.everbook.testing.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
    private static final long ALL = Long.MAX_VALUE;
    private static final Retention ONE_SNAPSHOT = new Retention(0, 1);

    @TempDir
    private Path root;
    private final List<BackedUpExchange> opened = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private final List<String> listed = new ArrayList<>();
    private Predicate<String> isLocked = name -> false;
    private Consumer<String> beforeChange = name -> { };
    private Consumer<String> beforeRead = name -> { };
    private Path target;
    private ObjectStore store;
    private int unpacked;

    @BeforeEach
    void createTarget() {
        target = root.resolve("target");
        store = new WatchedStore(new DirectoryStore(target));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldBackUpAndVerifyFromTheCommandLineWithoutSecrets() throws IOException {
        final BackedUpExchange site = open("site", 0, null);
        site.nextDay();
        final long last = site.trade(5);
        Files.writeString(site.directory.resolve("site.properties"), "cluster.secret=hidden");

        assertThat(Commands.run("backup --json --dir " + site.directory + " --to " + target))
            .contains("same file system").endsWith("{\"lastSequence\":" + last + "}\nexit 0");

        assertThat(verify()).contains(Long.toHexString(site.hashes.get(last)), "\"records\":" + last).endsWith("t 0");
        assertThat(BackupMarker.read(site.directory).sequence()).isEqualTo(last);
        assertThat(new Catalogue(store).points.get(0).settings(store))
            .containsOnlyKeys("engine.config", "journal.cycle").containsEntry("journal.cycle", "HOURLY");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldUnpackToASequenceOrATimeAndDropLaterQuarantine() {
        final BackedUpExchange site = open("site", 0, null);
        final long middle = site.trade(6);
        final long timeNs = site.nowNs;
        final long last = site.nextDay();
        Quarantine.load(site.directory).add(site.directory, middle + 1, "did not happen");
        site.writer(store).copy();
        final Backup backup = Backup.open(store);

        assertThat(backup.unpack(scratch(), ALL, timeNs - 1, false).sequence()).isEqualTo(middle - 1);
        final Path out = scratch();
        assertThat(backup.unpack(out, ALL, timeNs, true).stateHash()).isEqualTo(site.hashes.get(middle));
        assertThat(out.resolve("snapshots")).isEmptyDirectory();
        assertThat(Quarantine.load(out).sequences()).isEmpty();
        assertRefused(last + 3, last + 1, last + 3);
        // All checksums are right, so only the replay can notice that the command was not skipped.
        assertRefused(ALL, middle + 1, last);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldContinueAfterEveryFailedWriteAndUploadNothingTwice() {
        final BackedUpExchange site = open("site", 0, null);
        site.nextDay();
        final Set<String> failed = new HashSet<>();
        beforeChange = name -> {
            if (failed.add(name)) {
                throw new EverbookException("full");
            }
        };
        final BackupWriter survivor = site.writer(store);
        int attempts = 0;
        while (!succeeds((attempts % 2 == 0 ? survivor : site.writer(store))::copy)) {
            assertThat(++attempts).isLessThan(100);
        }

        assertThat(written).filteredOn(name -> !name.matches("(points|votes)/.*")).doesNotHaveDuplicates()
            .filteredOn(name -> name.startsWith("snapshots")).hasSizeGreaterThan(1);
        assertRestores(site, ALL);
        assertThat(Backup.open(store).verify(scratch(), true).records()).isZero();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNotListTheTargetAgainAfterItHasFailed() {
        final BackedUpExchange site = open("site", 0, null);
        final BackupWriter writer = site.writer(store);
        writer.copy();
        listed.clear();
        written.clear();
        site.nextDay();
        final Set<String> failed = new HashSet<>();
        beforeChange = name -> {
            if (failed.add(name)) {
                throw new TargetException("full", null);
            }
        };
        while (!succeeds(writer::copy)) {
            assertThat(failed).hasSizeLessThan(100);
        }

        assertThat(listed).isEmpty();
        assertThat(written).filteredOn(name -> name.startsWith("snapshots")).doesNotHaveDuplicates();
        assertRestores(site, ALL);
        assertThat(Backup.open(store).verify(scratch(), true).records()).isZero();
    }

    @Test
    void shouldGiveAnEmptyTargetToOneOfTwoExchangesThatNoLongerKnowTheirIds() {
        final BackedUpExchange site = open("site", 0, ONE_SNAPSHOT);
        final BackedUpExchange other = open("other", 1, ONE_SNAPSHOT);
        site.nextDay();
        other.nextDay();
        beforeChange = name -> {
            if (name.equals(Catalogue.HEADER)) {
                throw new EverbookException("full");
            }
        };
        assertThat(succeeds(site.writer(store)::copy)).isFalse();
        beforeChange = name -> { };

        assertThatThrownBy(other.writer(store)::copy).isInstanceOf(ForeignTargetException.class);
        site.writer(store).copy();
        assertRestores(site, ALL);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPruneOldAnnouncementsWithTheirVotes() {
        final BackedUpExchange site = open("site", 0, null);
        site.nextDay();
        site.writer(store).copy();
        for (int number = 2; number <= 101; number++) {
            store.create("heads/%010d".formatted(number), store.read("heads/0000000001"));
        }

        Backup.open(store).prune(0, ALL, scratch());

        assertThat(store.list("heads")).hasSize(100);
        assertThat(store.list(Votes.FOLDER)).isNotEmpty().allMatch(Catalogue::isHeader);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNameTheRangeOfALostOrDamagedObjectAndUploadItAgain() throws IOException {
        final BackedUpExchange site = open("site", 0, null);
        site.trade(10);
        site.writer(store).copy();
        final List<Segment> all = new Catalogue(store).segments;
        for (final Segment segment : List.of(all.get(0), all.get(2), all.get(all.size() - 1))) {
            damage(segment.name());
            assertRefused(ALL, segment.first(), segment.last());
            Files.write(target.resolve(segment.name()), store.read(all.get(1).name()));
            assertRefused(ALL, segment.first(), segment.last());
            store.delete(segment.name());
            assertThat(verify()).contains("\"missingFrom\":" + segment.first() + ",\"missingTo\":" + segment.last())
                .endsWith("exit 1");
            site.writer(store).copy();
        }
        assertRestores(site, ALL);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRestoreAroundDamageThatVerifyReports() throws IOException {
        final BackedUpExchange site = open("site", 0, null);
        final long snapshot = site.nextDay();
        final long last = site.trade(6);
        site.writer(store).copy();
        final Catalogue catalogue = new Catalogue(store);

        store.delete(catalogue.segments.get(0).name());
        assertThat(Backup.open(store).unpack(scratch(), ALL, ALL, true).records()).isEqualTo(last - snapshot);
        site.writer(store).copy();
        damage(catalogue.snapshots.get(0).partName(1));
        assertThat(verify()).contains(catalogue.snapshots.get(0).partName(1)).endsWith("exit 1");
        assertRestores(site, ALL);
        damage(catalogue.points.get(0).name());
        assertRefused(ALL, last, last);
        assertRestores(site, catalogue.points.get(1).sequence());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNotHoldBackRetentionAndStartAgainFromASnapshot() {
        final BackedUpExchange site = open("site", 0, ONE_SNAPSHOT);
        final BackupWriter writer = site.writer(store);
        final long before = site.trade(5);
        writer.copy();
        site.nextDay();
        final long snapshot = site.nextDay();
        site.trade(3);

        writer.copy();

        assertThat(site.warnings).singleElement().asString().endsWith("the snapshot at sequence " + snapshot);
        assertRestores(site, ALL);
        assertRestores(site, before);
        assertRefused(before + 2, before + 1, snapshot - 1);
        assertThat(verify()).contains("\"missingFrom\":" + (before + 1) + ",\"missingTo\":" + (snapshot - 1),
            "\"firstSequence\":" + snapshot).endsWith("exit 1");
        assertThat(Commands.run("backup verify --from-newest-snapshot --from " + target)).endsWith("exit 0");
        assertThat(Commands.run("restore --dir " + scratch() + " --from " + target))
            .contains("The journal begins with sequence " + snapshot).endsWith("exit 0");
        assertThat(Commands.run("backup prune --keep-days 0 --from " + target)).endsWith("exit 0");
        assertThat(verify()).endsWith("exit 0");
        store.delete(new Catalogue(store).starts.get(0).partName(1));
        assertRefused(ALL, 1, snapshot);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepOneUnbrokenHistoryWhileRetentionDeletesWhatWasCopied() {
        final BackedUpExchange site = open("site", 0, ONE_SNAPSHOT);
        final long first = site.nextDay();
        site.writer(store).copy();
        site.nextDay();
        site.writer(store).copy();

        assertThat(site.warnings).hasSize(1);
        assertThat(verify()).contains("\"firstSequence\":" + first, "\"gaps\":[]").endsWith("exit 0");
        assertRestores(site, ALL);
    }

    @Test
    void shouldWarnOfAnArchiveThatBeginsAfterTheFirstRecord() {
        final BackedUpExchange site = open("site", 0, ONE_SNAPSHOT);
        site.nextDay();
        site.nowNs += TimeUnit.DAYS.toNanos(1);
        site.trade(1);

        assertThat(Commands.run("journal archive " + site.directory.resolve("journal") + " --to " + target))
            .contains("WARN the archive begins with sequence").endsWith("exit 0");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFollowTheNewerBranchOfAForkEvenIfItIsShorter() {
        final BackedUpExchange old = open("old", 0, null);
        final long fork = old.trade(5);
        old.trade(8);
        old.exchange.snapshot().join();
        old.trade(12);
        old.writer(store).copy();
        Backup.open(store).unpack(root.resolve("new"), fork, ALL, false);
        final BackedUpExchange restored = open("new", 1, null);
        restored.trade(6);
        restored.writer(store).copy();

        assertThat(restored.exchange.sequence()).isBetween(fork + 8, old.exchange.sequence() - 1);
        assertRestores(restored, ALL);
        assertThat(Backup.open(store).verify(scratch(), true).firstSequence()).isOne();

        old.trade(2);
        assertThatThrownBy(old.writer(store)::copy).isInstanceOf(BranchException.class);
        assertThat(verify()).contains("\"status\":\"undecided\"").endsWith("exit 1");
    }

    @Test
    void shouldNotDropTheSafeRecordsOfAnotherBranchUnlessForced() {
        final BackedUpExchange old = open("old", 0, null);
        final long fork = old.trade(5);
        old.trade(5);
        old.writer(store).copy();
        final String restore = "restore --from " + target + " --branch " + Backup.open(store).id() + " --dir ";
        Backup.open(store).unpack(root.resolve("new"), fork, ALL, false);
        final BackedUpExchange restored = open("new", 1, null);
        restored.markSafe();
        restored.writer(store).copy();

        assertThat(Commands.run(restore + scratch())).contains("would drop the branch", "the safe mark is")
            .endsWith("exit 1");
        assertThat(Commands.run(restore + scratch() + " --force")).endsWith("exit 0");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPruneABranchOnlyWhenItsLastRecordIsOldEnough() {
        final BackedUpExchange site = open("site", 0, null);
        site.nextDay();
        site.writer(store).copy();
        Backup.open(store).unpack(root.resolve("dead"), ALL, ALL, false);
        final BackedUpExchange dead = open("dead", 3, null);
        dead.trade(40);
        dead.writer(store).copy();
        final String deadId = Backup.open(store).id();
        site.nextDay();
        assertThatThrownBy(site.writer(store)::copy).isInstanceOf(BranchException.class);
        site.nextDay();
        site.nextDay();
        assertThatThrownBy(site.writer(store)::copy).isInstanceOf(BranchException.class);
        final Branches branches = new Branches(store);
        branches.choose(branches.all.get(0));

        assertThat(Commands.run("backup prune --keep-days 2 --from " + target)).endsWith("exit 0");
        assertThat(new Catalogue(store).starts).isNotEmpty();
        assertThat(Commands.run("backup verify --from " + target + " --branch " + deadId)).endsWith("exit 0");

        final Segment lastOfDead = branches.catalogue.segments.get(branches.catalogue.segments.size() - 1);
        final List<Segment> kept = new Catalogue(store).segments;
        isLocked = lastOfDead.end().name()::equals;
        assertThat(Backup.open(store).prune(0, ALL, scratch()).retained()).isGreaterThan(1);
        assertThat(new Catalogue(store).segments).isEqualTo(kept);
        isLocked = name -> false;
        beforeChange = name -> {
            if (name.equals(lastOfDead.end().name())) {
                throw new EverbookException("full");
            }
        };
        assertThat(succeeds(() -> Backup.open(store).prune(0, ALL, scratch()))).isFalse();
        assertRestores(site, ALL);
        assertThat(Commands.run("backup prune --keep-days 0 --from " + target)).endsWith("exit 0");
        assertThat(new Catalogue(store).segments).allMatch(each -> each.last() <= site.exchange.sequence());
        assertThat(verify()).doesNotContain(deadId).endsWith("exit 0");
    }

    @Test
    void shouldNotMistakeDroppedRecordsForAGap() {
        final Segment old = new Segment(1, 0, new Point(60, 6, 0, 400));
        final Segment promoted = new Segment(51, 5, new Point(55, 7, 35, 500));
        for (final Segment segment : List.of(old, promoted)) {
            Catalogue.claim(store, 1);
            store.create(segment.name(), new byte[1]);
            segment.end().write(store, Map.of("history", "exchange=1\nlink=0 0 0 0 planned kept\n"
                + "link=35 40 4 450 promoted kept\n" + Generation.planned(35, 1, 40, 4).render()));
        }

        assertThat(Backup.open(store).lastSequence()).isEqualTo(55);
        assertRefused(45, 41, 50);
    }

    @Test
    void shouldJoinTheObjectsOfTwoWriters() {
        final BackedUpExchange site = open("site", 0, null);
        final List<BackupWriter> writers = List.of(site.writer(store),
            new BackupWriter(site.directory, store, site.warnings::add, 1 << 20));
        for (int i = 0; i < 6; i++) {
            site.trade(2);
            writers.get(i % 2).copy();
        }
        assertRestores(site, ALL);

        final long end = site.exchange.sequence() - 4;
        new Catalogue(store).segments.stream().filter(it -> it.last() == end && it.first() == end - 3)
            .forEach(it -> store.delete(it.name()));
        assertThat(new Catalogue(store).segments).noneMatch(it -> it.last() == end);
        assertRestores(site, ALL);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldWriteNothingToTheTargetOfAnotherExchangeOrFormat() throws IOException {
        open("site", 0, null).writer(store).copy();
        final BackedUpExchange other = open("other", 1, ONE_SNAPSHOT);
        written.clear();

        assertThatThrownBy(other.writer(store)::copy).isInstanceOf(ForeignTargetException.class);
        assertThat(Commands.run("backup --follow --dir " + other.directory + " --to " + target))
            .contains("another exchange").endsWith("exit 2");
        other.nextDay();
        assertThatThrownBy(other.writer(store)::copy).hasMessageContainingAll("another exchange", "is unknown");
        Files.writeString(target.resolve(Catalogue.HEADER), "format=3\n");
        assertThatThrownBy(other.writer(store)::copy).hasMessageContaining("has format 3");
        assertThat(verify()).contains("has format 3").endsWith("exit 2");
        Generation.supersede(other.directory, "superseded by generation 35");
        assertThatThrownBy(other.writer(store)::copy).hasMessageContaining("is superseded");
        assertThat(written).isEmpty();
    }

    @Test
    void shouldNotFillTheDiskOfTheSiteInPlaceOfAMount() {
        final BackedUpExchange site = open("site", 0, null);
        final BackupWriter writer = site.writer(store);
        writer.copy();
        IoUtil.delete(target.toFile(), false);

        assertThatThrownBy(writer::copy).hasMessageContaining("has disappeared");
        assertThatThrownBy(site.writer(new DirectoryStore(target.resolve("below")))::copy)
            .hasMessageContaining("does not exist");
        assertThatThrownBy(site.writer(new DirectoryStore(target, Long.MAX_VALUE))::copy)
            .hasMessageContaining("left to the exchange");
        assertThat(target).isEmptyDirectory();
        assertThat(Commands.run("backup --dir " + site.directory + " --to " + site.directory.resolve("copy")))
            .contains("must be outside").endsWith("exit 2");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPruneOnlyWhatAVerifiedSnapshotReplaces() throws IOException {
        final BackedUpExchange site = open("site", 0, null);
        final List<Long> days = new ArrayList<>();
        for (int day = 0; day < 3; day++) {
            days.add(site.nextDay());
            site.writer(store).copy();
        }
        final String prune = "backup prune --keep-days 1 --from " + target;
        final Catalogue before = new Catalogue(store);
        damage(before.snapshots.get(1).partName(0));
        assertThat(Commands.run(prune)).endsWith("exit 1");
        assertThat(new Catalogue(store).segments).isEqualTo(before.segments);
        damage(before.snapshots.get(1).partName(0));
        beforeChange = name -> {
            if (name.equals(before.segments.get(1).name())) {
                throw new EverbookException("full");
            }
        };
        assertThat(succeeds(() -> Backup.open(store).prune(TimeUnit.DAYS.toNanos(1), ALL, scratch()))).isFalse();
        assertRestores(site, ALL);

        assertThat(Commands.run(prune)).endsWith("exit 0");
        site.writer(store).copy();

        assertThat(new Catalogue(store).snapshots).isEqualTo(before.snapshots.subList(1, 3));
        assertThat(new Catalogue(store).segments).allMatch(segment -> segment.last() >= days.get(1));
        assertRestores(site, days.get(1));
        assertRestores(site, ALL);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMergeSmallObjectsAndDeleteThemOnlyAfterARestoreCanNoLongerNeedThem() {
        final BackedUpExchange site = open("site", 0, null);
        final BackupWriter writer = site.writer(store);
        final long middle = trickle(site, writer, 20);
        final long last = trickle(site, writer, 20);
        final Backup listedBefore = Backup.open(store);

        site.nowNs += TimeUnit.HOURS.toNanos(1);
        trickle(site, writer, 5);
        assertThat(listedBefore.unpack(scratch(), ALL, ALL, false).stateHash()).isEqualTo(site.hashes.get(last));
        assertRestores(site, ALL);

        site.nowNs += TimeUnit.HOURS.toNanos(7);
        beforeChange = name -> {
            if (!name.startsWith("heads") && store.read(name) != null) {
                assertThat(Backup.open(store).gaps()).isEmpty();
            }
        };
        trickle(site, writer, 8);

        assertThat(new Catalogue(store).segments).filteredOn(segment -> segment.first() <= last).hasSize(1);
        assertThat(new Catalogue(store).points).filteredOn(point -> point.sequence() <= last).hasSize(1);
        assertRestores(site, middle);
        assertRestores(site, ALL);
        written.clear();
        site.writer(store).copy();
        assertThat(written).noneMatch(name -> name.startsWith("records"));
        assertThat(verify()).endsWith("exit 0");
        assertThat(site.warnings).noneMatch(text -> text.contains("small objects"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLeaveMergedObjectsToPruneAndKeepThemWhileTheirReplacementIsDamaged() throws IOException {
        final BackedUpExchange site = open("site", 0, null);
        final BackupWriter writer = site.writer(store);
        final long last = trickle(site, writer, 20);
        isLocked = name -> true;
        for (int i = 0; i < 2; i++) {
            site.nowNs += TimeUnit.HOURS.toNanos(7);
            trickle(site, writer, 3);
        }
        isLocked = name -> false;
        final List<Segment> before = new Catalogue(store).segments;
        final Segment merged = before.stream().filter(each -> each.first() == 1 && each.last() == last).findAny()
            .orElseThrow();
        final String prune = "backup prune --keep-days 30 --from " + target;

        damage(merged.name());
        assertThat(Commands.run(prune)).endsWith("exit 0");
        assertThat(new Catalogue(store).segments).isEqualTo(before);

        damage(merged.name());
        assertThat(Commands.run(prune)).endsWith("exit 0");
        assertThat(new Catalogue(store).segments).filteredOn(each -> each.first() <= last).containsExactly(merged);
        assertRestores(site, ALL);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFetchObjectsInParallel() {
        final BackedUpExchange site = open("site", 0, null);
        trickle(site, site.writer(store), 40);
        final Backup backup = Backup.open(store);
        final CountDownLatch readers = new CountDownLatch(16);
        beforeRead = name -> {
            if (name.startsWith("records")) {
                readers.countDown();
                Deadline.await(30, () -> "simultaneous reads", () -> readers.getCount() == 0);
            }
        };

        assertThat(backup.unpack(scratch(), ALL, ALL, false).stateHash()).isEqualTo(site.exchange.fullHash());
    }

    /** Copies after every order, as a backup of a quiet exchange does, and returns the last sequence. */
    private static long trickle(final BackedUpExchange site, final BackupWriter writer, final int orders) {
        for (int i = 0; i < orders; i++) {
            site.trade(1);
            writer.copy();
        }
        return site.exchange.sequence();
    }

    private BackedUpExchange open(final String name, final int day, final Retention retention) {
        opened.add(new BackedUpExchange(root.resolve(name), day, retention));
        return opened.get(opened.size() - 1);
    }

    private Path scratch() {
        return root.resolve("unpacked-" + unpacked++);
    }

    private String verify() {
        return Commands.run("backup verify --json --from " + target);
    }

    /** A second call repairs the object. */
    private void damage(final String name) throws IOException {
        final byte[] bytes = store.read(name);
        bytes[bytes.length - Long.BYTES] ^= 1;
        Files.write(target.resolve(name), bytes);
    }

    private static boolean succeeds(final Runnable action) {
        try {
            action.run();
            return true;
        } catch (final EverbookException ex) {
            assertThat(ex).hasMessage("full");
            return false;
        }
    }

    private void assertRestores(final BackedUpExchange site, final long sequence) {
        assertThat(Backup.open(store).unpack(scratch(), sequence, ALL, false).stateHash())
            .isEqualTo(site.hashes.get(Math.min(sequence, site.exchange.sequence())));
    }

    private void assertRefused(final long sequence, final long first, final long last) {
        final Path out = scratch();
        assertThatThrownBy(() -> Backup.open(store).unpack(out, sequence, ALL, false))
            .isInstanceOf(DamagedBackupException.class).hasMessageContaining("sequences %d to %d:", first, last);
        assertThat(out.toFile().list()).isNullOrEmpty();
    }

    private final class WatchedStore implements ObjectStore {
        private final ObjectStore real;

        WatchedStore(final ObjectStore real) {
            this.real = real;
        }

        @Override
        public boolean create(final String name, final byte[] content) {
            beforeChange.accept(name);
            written.add(name);
            return real.create(name, content);
        }

        @Override
        public byte[] read(final String name) {
            beforeRead.accept(name);
            return real.read(name);
        }

        @Override
        public List<String> list(final String folder) {
            listed.add(folder);
            return real.list(folder);
        }

        @Override
        public Deletion delete(final String name) {
            beforeChange.accept(name);
            return isLocked.test(name) ? new Deletion(false, 0, "locked") : real.delete(name);
        }
    }
}
