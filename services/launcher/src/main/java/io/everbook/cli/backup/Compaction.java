package io.everbook.cli.backup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.ExpandableArrayBuffer;

/**
 * Merges the small segments of each past hour, and names the objects that are then superseded. A segment is superseded
 * only by one larger segment that contains it, so simultaneous writers cannot delete each other's last copy. Times are
 * those of records. Not thread-safe.
 */
final class Compaction {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    /** A restore that listed the target before a merge still reads the small segments. */
    private static final long GRACE_NS = 6 * HOUR_NS;
    private static final int SEGMENTS_MIN = 16;
    /** A segment precedes those that it contains. */
    private static final Comparator<Segment> ORDER =
        Comparator.comparingLong(Segment::first).thenComparing(Comparator.comparingLong(Segment::last).reversed());

    private final ObjectStore store;
    private final Consumer<String> warnings;
    private final NavigableSet<Segment> unmerged = new TreeSet<>(ORDER);
    private final Queue<Cover> covers = new PriorityQueue<>(Comparator.comparingLong(Cover::dueNs));

    private record Cover(Segment segment, List<Segment> contained, long dueNs) {
    }

    /** All segments, also those that are added later, must belong to one history. */
    Compaction(final ObjectStore store, final Collection<Segment> segments, final Consumer<String> warnings) {
        this.store = store;
        this.warnings = warnings;
        unmerged.addAll(segments);
    }

    void add(final Segment segment) {
        unmerged.add(segment);
    }

    /** Merges the oldest run of small segments, and returns false if there is none. */
    boolean mergeNext(final long nowNs) {
        while (!unmerged.isEmpty() && hour(unmerged.first()) < nowNs / HOUR_NS) {
            final NavigableSet<Segment> run = nextRun();
            final List<Cover> found = covers(run, 0);
            if (found.size() >= SEGMENTS_MIN) {
                try {
                    run.addAll(merge(found.stream().map(Cover::segment).toList()));
                } catch (final DamagedBackupException ex) {
                    warnings.accept("small objects are not merged: " + ex.getMessage());
                }
                covers(run, nowNs).stream().filter(each -> !each.contained.isEmpty()).forEach(covers::add);
                return true;
            }
            found.stream().filter(each -> !each.contained.isEmpty()).forEach(covers::add);
        }
        return false;
    }

    private static long hour(final Segment segment) {
        return segment.end().timeNs() / HOUR_NS;
    }

    /** A run stays within a generation, because the last point of each generation holds its history. */
    private NavigableSet<Segment> nextRun() {
        final NavigableSet<Segment> run = new TreeSet<>(ORDER);
        final Segment head = unmerged.first();
        long last = head.last();
        while (!unmerged.isEmpty()) {
            final Segment next = unmerged.first();
            if (next.end().generation() != head.end().generation() || next.first() > last + 1 || next.last() > last
                && (hour(next) != hour(head) || next.last() - head.first() >= Segment.FULL_RECORDS)) {
                break;
            }
            last = Math.max(last, next.last());
            run.add(unmerged.pollFirst());
        }
        return run;
    }

    /** Returns the segments that no other one contains. */
    private static List<Cover> covers(final NavigableSet<Segment> run, final long writtenNs) {
        final List<Cover> found = new ArrayList<>();
        Cover cover = null;
        for (final Segment segment : run) {
            if (cover != null && segment.last() <= cover.segment.last()) {
                cover.contained.add(segment);
            } else {
                cover = new Cover(segment, new ArrayList<>(), Math.max(writtenNs, segment.end().timeNs()) + GRACE_NS);
                found.add(cover);
            }
        }
        return found;
    }

    /** The segments of two writers overlap, so each contributes the records that are new. */
    private List<Segment> merge(final List<Segment> parts) {
        final List<Segment> merged = new ArrayList<>();
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        final int[] length = {0};
        try (ReadAhead<Segment> objects = Segment.readAhead(store, parts)) {
            int from = 0;
            for (int i = 0; i < parts.size(); i++) {
                final long known = i == from ? 0 : parts.get(i - 1).last();
                parts.get(i).parse(objects.next(), record -> {
                    if (record.sequence() > known) {
                        bytes.putBytes(length[0], record.buffer(), record.offset(), record.length());
                        length[0] += record.length();
                    }
                });
                if (length[0] >= BackupWriter.OBJECT_BYTES || i == parts.size() - 1) {
                    final Segment whole =
                        new Segment(parts.get(from).first(), parts.get(from).before(), parts.get(i).end());
                    store.create(whole.name(), Gzip.compress(Arrays.copyOf(bytes.byteArray(), length[0])));
                    merged.add(whole);
                    from = i + 1;
                    length[0] = 0;
                }
            }
        }
        return merged;
    }

    /**
     * Returns the objects that the next segment supersedes, after reading that segment, or an empty list. Points come
     * first, so that an interrupted deletion leaves no point without its records.
     */
    List<String> nextSuperseded(final long nowNs) {
        while (!covers.isEmpty() && covers.peek().dueNs <= nowNs) {
            final Cover cover = covers.poll();
            try {
                cover.segment.read(store, record -> { });
                cover.segment.end().settings(store);
                return Stream.concat(
                    cover.contained.stream().map(Segment::end).filter(end -> end.sequence() < cover.segment.last())
                        .distinct().map(Point::name),
                    cover.contained.stream().map(Segment::name)).toList();
            } catch (final DamagedBackupException ex) {
                warnings.accept("small objects are kept, because what replaces them is unusable: " + ex.getMessage());
            }
        }
        return List.of();
    }
}
