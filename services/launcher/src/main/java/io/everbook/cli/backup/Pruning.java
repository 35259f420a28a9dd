package io.everbook.cli.backup;

import io.everbook.logging.Log;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Deletes the objects that no restore to a recent time needs, on any branch. Use an instance once. */
final class Pruning {
    private static final Log LOGGER = Log.of(Pruning.class);
    /** A running backup reads the announcements by their numbers, so the newest ones stay. */
    private static final int KEPT_HEADS = 100;

    private final Branches branches;
    private final Catalogue catalogue;
    private final Timeline current;
    private final long endNs;
    /** The branches with records in the period, and the snapshot from which each is kept, or null to keep it whole. */
    private final Map<Timeline, StoredSnapshot> bases = new LinkedHashMap<>();
    /** The older branches that separated before those snapshots. */
    private final List<Timeline> expired;
    private final long first;
    private int obsoleteCount;
    private int deleted;
    private long freedBytes;
    private String obstacle;

    /** {@code retained} counts the obsolete objects that still take space, and {@code obstacle} says why they do. */
    record Result(int deleted, long freedBytes, int retained, String obstacle) {
    }

    /** The period ends with the last record of the default branch, so there has to be one. */
    Pruning(final Branches branches, final long keepNs, final long nowNs) {
        this.branches = branches;
        catalogue = branches.catalogue;
        current = branches.obvious(Long.MAX_VALUE, Long.MAX_VALUE);
        endNs = Math.min(nowNs, current.end.timeNs());
        final long sinceNs = endNs - keepNs;
        branches.all.stream().filter(each -> each.end.timeNs() >= sinceNs).forEach(each -> bases.put(
            each, new Backup(branches, each).newestSnapshot(each.sequenceAt(sinceNs), each.lastSequence())));
        first = bases.keySet().stream().mapToLong(this::firstKept).min().orElseThrow();
        expired = branches.all.stream().filter(each -> !bases.containsKey(each)
            && bases.keySet().stream().allMatch(kept -> each.sharedWith(kept) < firstKept(kept))).toList();
    }

    /** An interruption or a locked object leaves a valid backup. */
    Result run(final Path scratch) {
        final List<List<String>> folders = obsolete();
        if (!folders.stream().allMatch(List::isEmpty)) {
            deleteAfterVerifying(folders, scratch);
        }
        compact();
        return new Result(deleted, freedBytes, obsoleteCount - deleted, obstacle);
    }

    private void deleteAfterVerifying(final List<List<String>> folders, final Path scratch) {
        bases.forEach((branch, base) -> {
            new Backup(branches, branch).verifyFrom(scratch.resolve("branch"), base);
            IoUtil.delete(scratch.resolve("branch").toFile(), false);
        });
        bases.values().forEach(base -> base.declareStart(catalogue.store));
        final List<List<String>> all = Stream.concat(folders.stream(), Stream.of(oldHeads())).toList();
        obsoleteCount += all.stream().mapToInt(List::size).sum();
        for (final List<String> names : all) {
            final List<String> left = deleteUntilRefused(names);
            // A branch that lost its records but not its end would count as used, and could become a rival.
            if (expired.stream().anyMatch(each -> left.contains(each.end.name()))) {
                break;
            }
        }
    }

    /** Does what a backup could not, because its key may not delete or its journal no longer held the records. */
    private void compact() {
        final Compaction compaction = new Compaction(catalogue.store, catalogue.segments.stream()
            .filter(each -> !isObsolete(each) && current.holds(each.last(), each.end().checksum())).toList(),
            LOGGER::warn);
        boolean hasMerged = true;
        while (hasMerged) {
            hasMerged = compaction.mergeNext(endNs);
        }
        Stream.generate(() -> compaction.nextSuperseded(endNs)).takeWhile(names -> !names.isEmpty()).forEach(names -> {
            obsoleteCount += names.size();
            deleteUntilRefused(names);
        });
    }

    /** Returns the objects that are left. Deleting those after a locked one would leave a gap. */
    private List<String> deleteUntilRefused(final List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            final ObjectStore.Deletion deletion = catalogue.store.delete(names.get(i));
            freedBytes += deletion.freedBytes();
            if (deletion.obstacle() == null) {
                deleted++;
            } else {
                obstacle = deletion.obstacle();
            }
            if (!deletion.isGone()) {
                return names.subList(i, names.size());
            }
        }
        return List.of();
    }

    /** A branch's last point outlives its other points, so an interruption leaves no new end of a branch. */
    private List<List<String>> obsolete() {
        return List.of(
            catalogue.starts.stream().filter(this::isObsolete).map(StoredSnapshot::startName).toList(),
            catalogue.points.stream().filter(each -> isObsolete(each.sequence(), each.checksum()))
                .sorted(Comparator.comparingLong(Point::sequence)).map(Point::name).toList(),
            catalogue.segments.stream().filter(this::isObsolete).map(Segment::name).toList(),
            catalogue.snapshots.stream().filter(this::isObsolete)
                .flatMap(each -> each.partNames().stream())
                .filter(catalogue.snapshotParts::contains).toList());
    }

    /** Returns the announcements that no running backup reads, each after the votes on it. */
    private List<String> oldHeads() {
        final List<String> heads = PointLog.heads(catalogue.store).names();
        final NavigableSet<String> votes = new TreeSet<>(catalogue.store.list(Votes.FOLDER));
        return heads.stream().limit(Math.max(0, heads.size() - KEPT_HEADS)).flatMap(head -> Stream.concat(
            votes.subSet(Votes.prefix(head), Votes.prefix(head) + Character.MAX_VALUE).stream(), Stream.of(head)))
            .toList();
    }

    private boolean isObsolete(final Segment segment) {
        return segment.last() < first || isObsolete(segment.last(), segment.end().checksum())
            && bases.keySet().stream().noneMatch(kept -> kept.uses(segment));
    }

    private boolean isObsolete(final StoredSnapshot snapshot) {
        return isObsolete(snapshot.sequence(), snapshot.checksum());
    }

    private boolean isObsolete(final long sequence, final long checksum) {
        return sequence < first || first > 0 && expired.stream().anyMatch(each -> each.holds(sequence, checksum))
            && bases.keySet().stream().noneMatch(each -> each.holds(sequence, checksum));
    }

    private long firstKept(final Timeline branch) {
        return bases.get(branch) == null ? 0 : bases.get(branch).sequence();
    }
}
