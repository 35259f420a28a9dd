package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.Report;
import io.everbook.embedded.EngineFile;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.RecordView;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One branch of a target, as it was when the target was opened. Not thread-safe. */
public final class Backup {
    private final Branches branches;
    private final Catalogue catalogue;
    private final Point end;
    private final Timeline timeline;

    /**
     * The result of unpacking and replaying a backup.
     *
     * @param firstSequence the first sequence of the journal.
     * @param sequence the sequence of the last record.
     * @param stateHash the engine's full hash after that record.
     * @param records the number of records that were replayed.
     * @param engine the engine after that record.
     */
    public record Unpacked(
        long firstSequence, long sequence, long checksum, long timeNs, int generation, long stateHash, long records,
        MatchingEngine engine) {
    }

    Backup(final Branches branches, final Timeline timeline) {
        this.branches = branches;
        this.timeline = timeline;
        catalogue = branches.catalogue;
        end = timeline.end;
    }

    /**
     * Lists a target and selects its default branch.
     *
     * @throws EverbookException if the target fails, holds no backup, has an unknown format, or has no default branch.
     */
    public static Backup open(final ObjectStore store) {
        return open(store, null, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Selects the branch with that id or, if the id is null, the obvious one for the limits of {@link #unpack}. */
    static Backup open(final ObjectStore store, final String branch, final long toSequence, final long toTimeNs) {
        final Branches branches = new Branches(store);
        return new Backup(branches, branch == null ? branches.obvious(toSequence, toTimeNs) : branches.named(branch));
    }

    /** {@return the sequence of the last record} */
    public long lastSequence() {
        return end.sequence();
    }

    String id() {
        return Branches.id(end);
    }

    /** Returns the other branches that are neither replaced nor dismissed. */
    List<Backup> rivals() {
        return branches.choice.current().stream().filter(each -> each != timeline)
            .map(each -> new Backup(branches, each)).toList();
    }

    long sharedWith(final Backup other) {
        return timeline.sharedWith(other.timeline);
    }

    /** Names this branch in a report, and lists the others. */
    void describe(final Report report) {
        report.field("branch", id()).field("branches", branches.fields());
        if (branches.all.size() > 1) {
            report.line("Using the branch %s, of these:%n%s", id(), branches.text());
        }
    }

    /** Returns the newest {@code history} file of each generation of this branch. */
    List<String> histories() {
        final List<Point> points = timeline.points();
        return points.stream().map(Point::generation).distinct()
            .flatMap(number -> catalogue.settings(points.stream().filter(it -> it.generation() == number)).stream())
            .map(settings -> settings.getOrDefault("history", "")).filter(text -> !text.isEmpty()).distinct().toList();
    }

    List<String> historiesOfAllBranches() {
        return branches.all.stream().flatMap(each -> new Backup(branches, each).histories().stream()).distinct()
            .toList();
    }

    EngineConfig engine() {
        return EngineConfig.ofCanonical(catalogue.settings(timeline.points().stream())
            .orElseGet(() -> end.settings(catalogue.store)).get(EngineFile.NAME));
    }

    /**
     * Writes the journal, snapshots and settings to a directory, and replays them. A failure leaves it empty.
     *
     * @param directory an empty or absent directory.
     * @param toSequence the last sequence, or {@link Long#MAX_VALUE} for no limit.
     * @param toTimeNs the latest time of a record, or {@link Long#MAX_VALUE} for no limit.
     * @param fromNewestSnapshot whether to leave out the objects before the newest snapshot within the limits.
     * @throws DamagedBackupException if a necessary object is missing or damaged, or the replay differs.
     */
    public Unpacked unpack(
        final Path directory, final long toSequence, final long toTimeNs, final boolean fromNewestSnapshot) {
        if (toSequence != Long.MAX_VALUE && toSequence > end.sequence()) {
            throw new DamagedBackupException(end.sequence() + 1, toSequence, "it ends at " + end.sequence());
        }
        final long last = Math.min(toSequence, timeline.sequenceAt(toTimeNs));
        if (last < 1) {
            throw new EverbookException("the requested sequence or time is before the exchange's first record");
        }
        return unpack(new Unpacker(catalogue, directory, false), base(last, fromNewestSnapshot), last);
    }

    /** Unlike a restore, this also refuses damage in snapshots that the replay does not need. */
    Unpacked verify(final Path directory, final boolean fromNewestSnapshot) {
        return verifyFrom(directory, base(end.sequence(), fromNewestSnapshot));
    }

    Unpacked verifyFrom(final Path directory, final StoredSnapshot base) {
        return unpack(new Unpacker(catalogue, directory, true), base, end.sequence());
    }

    /**
     * Reads the records after a sequence, without those in gaps.
     *
     * @param sequence a sequence that {@link #unpack} has reached.
     * @param records receives each record, which is valid only during the call.
     * @throws DamagedBackupException if an object is damaged.
     */
    public void readAfter(final long sequence, final Consumer<RecordView> records) {
        Timeline.Piece.readAll(catalogue.store, timeline.pieces(sequence, end.sequence()), record -> {
            if (record.sequence() > sequence) {
                records.accept(record);
            }
        });
    }

    List<List<Long>> gaps() {
        return timeline.gaps();
    }

    /** Returns the snapshot from which to replay, or null to replay from the first record. */
    private StoredSnapshot base(final long last, final boolean isNewest) {
        final StoredSnapshot newest = isNewest ? newestSnapshot(last, last) : null;
        final long first = timeline.unbrokenFrom(last);
        if (newest != null || first == 1) {
            return newest;
        }
        final StoredSnapshot start = timeline.firstLeadingTo(last,
            catalogue.starts.stream().sorted(Comparator.comparing(each -> !catalogue.isComplete(each))));
        if (start == null) {
            throw timeline.gapAt(first - 1);
        }
        return start;
    }

    StoredSnapshot newestSnapshot(final long maxSequence, final long last) {
        return timeline.firstLeadingTo(last, catalogue.snapshots.stream()
            .filter(each -> each.sequence() <= maxSequence && catalogue.isComplete(each))
            .sorted(Comparator.comparingLong(StoredSnapshot::sequence).reversed()));
    }

    private Unpacked unpack(final Unpacker unpacker, final StoredSnapshot base, final long last) {
        final Map<String, String> settings = catalogue.settings(timeline.points().stream()
            .filter(point -> point.generation() == end.generation() && point.sequence() >= last))
            .orElseGet(() -> end.settings(catalogue.store));
        final long first = Math.max(timeline.unbrokenFrom(last), base == null ? 1 : base.sequence());
        return unpacker.unpack(settings, base, timeline.pieces(first, last), last);
    }

    /** Prunes the whole target. */
    Pruning.Result prune(final long keepNs, final long nowNs, final Path scratch) {
        return new Pruning(branches, keepNs, nowNs).run(scratch);
    }
}
