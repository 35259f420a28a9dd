package io.everbook.cli.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.IoUtil;

/** Deletes the objects that no restore to a recent time needs, on any branch. Use an instance once. */
final class Pruning {
    /** A running backup reads the announcements by their numbers, so the newest ones stay. */
    private static final int KEPT_HEADS = 100;

    private final Branches branches;
    private final Catalogue catalogue;
    /** The branches with records in the period, and the snapshot from which each is kept, or null to keep it whole. */
    private final Map<Timeline, StoredSnapshot> bases = new LinkedHashMap<>();
    /** The older branches that separated before those snapshots. */
    private final List<Timeline> expired;
    private final long first;

    /** The period ends with the last record of the default branch, so there has to be one. */
    Pruning(final Branches branches, final long keepNs, final long nowNs) {
        this.branches = branches;
        catalogue = branches.catalogue;
        final long sinceNs = Math.min(nowNs, branches.obvious(Long.MAX_VALUE, Long.MAX_VALUE).end.timeNs()) - keepNs;
        branches.all.stream().filter(each -> each.end.timeNs() >= sinceNs).forEach(each -> bases.put(
            each, new Backup(branches, each).newestSnapshot(each.sequenceAt(sinceNs), each.lastSequence())));
        first = bases.keySet().stream().mapToLong(this::firstKept).min().orElseThrow();
        expired = branches.all.stream().filter(each -> !bases.containsKey(each)
            && bases.keySet().stream().allMatch(kept -> each.sharedWith(kept) < firstKept(kept))).toList();
    }

    /** Verifies what remains, deletes the rest, and returns its size. An interruption leaves a valid backup. */
    int run(final Path scratch) {
        final List<String> names = obsolete();
        if (!names.isEmpty()) {
            bases.forEach((branch, base) -> {
                new Backup(branches, branch).verifyFrom(scratch.resolve("branch"), base);
                IoUtil.delete(scratch.resolve("branch").toFile(), false);
            });
            bases.values().forEach(base -> base.declareStart(catalogue.store));
            final List<String> heads = PointLog.heads(catalogue.store).names();
            names.addAll(heads.subList(0, Math.max(0, heads.size() - KEPT_HEADS)));
            names.forEach(catalogue.store::delete);
        }
        return names.size();
    }

    /** A branch's last point outlives its other points, so an interruption leaves no new end of a branch. */
    private List<String> obsolete() {
        final List<String> names = new ArrayList<>();
        catalogue.starts.stream().filter(this::isObsolete).forEach(each -> names.add(each.startName()));
        catalogue.points.stream().filter(each -> isObsolete(each.sequence(), each.checksum()))
            .sorted(Comparator.comparingLong(Point::sequence)).forEach(each -> names.add(each.name()));
        catalogue.segments.stream().filter(each -> each.last() < first || isObsolete(each.last(), each.end().checksum())
            && bases.keySet().stream().noneMatch(kept -> kept.uses(each))).forEach(each -> names.add(each.name()));
        catalogue.snapshots.stream().filter(this::isObsolete)
            .flatMap(each -> IntStream.range(0, each.parts()).mapToObj(each::partName))
            .filter(catalogue.snapshotParts::contains).forEach(names::add);
        return names;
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
