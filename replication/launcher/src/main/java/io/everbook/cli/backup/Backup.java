package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFile;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.RecordView;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The newest history in a target, as it was when the target was opened. Not thread-safe. */
public final class Backup {
    private final Catalogue catalogue;
    private final Point end;
    private final Timeline timeline;

    /**
     * The result of unpacking and replaying a backup.
     *
     * @param firstSequence the first sequence of the journal.
     * @param sequence the sequence of the last record.
     * @param checksum the checksum of that record.
     * @param timeNs the time of that record.
     * @param generation the generation of that record.
     * @param stateHash the engine's full hash after that record.
     * @param records the number of records that were replayed.
     * @param engine the engine after that record.
     */
    public record Unpacked(
        long firstSequence, long sequence, long checksum, long timeNs, int generation, long stateHash, long records,
        MatchingEngine engine) {
    }

    private Backup(final Catalogue catalogue) {
        this.catalogue = catalogue;
        end = catalogue.points.get(0);
        timeline = new Timeline(catalogue, end, history(end.generation()));
    }

    /**
     * Lists a target and chooses its newest history.
     *
     * @param store the target.
     * @return the backup.
     * @throws EverbookException if the target fails, holds no backup, or has an unknown format.
     */
    public static Backup open(final ObjectStore store) {
        final boolean isInUse = Catalogue.exchangeOf(store) != 0;
        final Catalogue catalogue = new Catalogue(store);
        if (catalogue.points.isEmpty()) {
            throw new EverbookException("there is no backup in " + store
                + (isInUse ? ": its first upload has not finished, or its folder 'points' is lost" : ""));
        }
        return new Backup(catalogue);
    }

    /** {@return the sequence of the last record} */
    public long lastSequence() {
        return end.sequence();
    }

    /** {@return the newest {@code history} file of each generation in the target, even of abandoned ones} */
    public List<String> histories() {
        return catalogue.points.stream().map(Point::generation).distinct().map(this::history)
            .filter(text -> !text.isEmpty()).distinct().toList();
    }

    EngineConfig engine() {
        return EngineConfig.ofCanonical(
            catalogue.settings(any -> true).orElseGet(() -> end.settings(catalogue.store)).get(EngineFile.NAME));
    }

    private String history(final int generation) {
        return catalogue.settings(point -> point.generation() == generation).map(it -> it.get("history")).orElse("");
    }

    /**
     * Writes the journal, snapshots and settings to a directory, and replays them. A failure leaves it empty.
     *
     * @param directory an empty or absent directory.
     * @param toSequence the last sequence, or {@link Long#MAX_VALUE} for no limit.
     * @param toTimeNs the latest time of a record, or {@link Long#MAX_VALUE} for no limit.
     * @param fromNewestSnapshot whether to leave out the objects before the newest snapshot within the limits.
     * @return the result.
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
        final long last = end.sequence();
        return unpack(new Unpacker(catalogue, directory, true), base(last, fromNewestSnapshot), last);
    }

    /**
     * Reads the records after a sequence, without those in gaps.
     *
     * @param sequence a sequence that {@link #unpack} has reached.
     * @param records receives each record, which is valid only during the call.
     * @throws DamagedBackupException if an object is damaged.
     */
    public void readAfter(final long sequence, final Consumer<RecordView> records) {
        for (final Timeline.Piece piece : timeline.pieces(sequence, end.sequence())) {
            piece.segment().read(catalogue.store, record -> {
                if (record.sequence() > sequence && record.sequence() <= piece.last()) {
                    records.accept(record);
                }
            });
        }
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

    private StoredSnapshot newestSnapshot(final long maxSequence, final long last) {
        return timeline.firstLeadingTo(last, catalogue.snapshots.stream()
            .filter(each -> each.sequence() <= maxSequence && catalogue.isComplete(each))
            .sorted(Comparator.comparingLong(StoredSnapshot::sequence).reversed()));
    }

    private Unpacked unpack(final Unpacker unpacker, final StoredSnapshot base, final long last) {
        final Map<String, String> settings = catalogue
            .settings(point -> point.generation() == end.generation() && point.sequence() >= last)
            .orElseGet(() -> end.settings(catalogue.store));
        final long first = Math.max(timeline.unbrokenFrom(last), base == null ? 1 : base.sequence());
        return unpacker.unpack(settings, base, timeline.pieces(first, last), last);
    }

    /**
     * Deletes the objects before the newest snapshot that is old enough, once the rest has been verified without them.
     * An interruption leaves a valid backup. Returns the number of deleted objects.
     */
    int prune(final long keepNs, final long nowNs, final Path scratch) {
        final StoredSnapshot base =
            newestSnapshot(timeline.sequenceAt(Math.min(nowNs, end.timeNs()) - keepNs), end.sequence());
        final long first = base == null ? 0 : base.sequence();
        final List<String> names = new ArrayList<>();
        catalogue.starts.stream().filter(it -> it.sequence() < first).forEach(it -> names.add(it.startName()));
        catalogue.points.stream().filter(it -> it.sequence() < first).forEach(it -> names.add(it.name()));
        catalogue.segments.stream().filter(it -> it.last() < first).forEach(it -> names.add(it.name()));
        catalogue.snapshots.stream().filter(it -> it.sequence() < first)
            .flatMap(it -> IntStream.range(0, it.parts()).mapToObj(it::partName))
            .filter(catalogue.snapshotParts::contains).forEach(names::add);
        if (!names.isEmpty()) {
            unpack(new Unpacker(catalogue, scratch, true), base, end.sequence());
            base.declareStart(catalogue.store);
            names.forEach(catalogue.store::delete);
        }
        return names.size();
    }
}
