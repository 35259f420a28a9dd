package io.everbook.cli.backup;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The segments that lead to one record. They are found by following the checksums backwards, which leaves out other
 * branches and the duplicates of other writers. A timeline may have gaps.
 */
final class Timeline {
    private static final Pattern LINK = Pattern.compile("(?m)^link=(\\d{1,5}) (\\d{1,18}) .* (kept|abandoned)$");

    private final Catalogue catalogue;
    private final Point end;
    /** The pieces by their first sequence. */
    private final TreeMap<Long, Piece> pieces = new TreeMap<>();

    /** The records of a segment up to a sequence. */
    record Piece(Segment segment, long last) {
    }

    /** The text of the site's history file tells which branch continues before a gap. */
    Timeline(final Catalogue catalogue, final Point end, final String history) {
        this.catalogue = catalogue;
        this.end = end;
        final Map<Long, Segment> byChecksum = new HashMap<>();
        catalogue.segments.forEach(segment -> byChecksum.putIfAbsent(segment.end().checksum(), segment));
        Segment next = new Segment(end.sequence() + 1, end.checksum(), end);
        while (next.first() > 1) {
            final Segment adjacent = byChecksum.get(next.before());
            final Segment found = adjacent != null && adjacent.last() == next.first() - 1 ? adjacent : overlap(next);
            final Piece piece = found == null ? beforeGap(next, history) : new Piece(found, next.first() - 1);
            if (piece == null) {
                break;
            }
            next = piece.segment;
            pieces.put(next.first(), piece);
        }
    }

    private Segment overlap(final Segment next) {
        return catalogue.segments.stream().filter(each -> each.first() < next.first() && leadsTo(each, next))
            .findFirst().orElse(null);
    }

    private boolean leadsTo(final Segment segment, final Segment next) {
        try {
            return segment.holds(catalogue.store, next.first() - 1, next.before());
        } catch (final DamagedBackupException damaged) {
            return false;
        }
    }

    private Piece beforeGap(final Segment next, final String history) {
        final Map<Integer, Long> ends = new HashMap<>();
        return catalogue.segments.stream().filter(each -> each.end().compareTo(next.end()) < 0)
            .map(each -> new Piece(each, Math.min(each.last(),
                ends.computeIfAbsent(each.end().generation(), generation -> lastKept(generation, history)))))
            .filter(piece -> piece.segment.first() <= piece.last && piece.last < next.first() - 1)
            .max(Comparator.comparing(piece -> piece.segment.end())).orElse(null);
    }

    /** Returns the last sequence that a history has kept of a generation. */
    private static long lastKept(final int generation, final String history) {
        final Matcher link = LINK.matcher(history);
        boolean isKept = true;
        while (link.find()) {
            final int number = Integer.parseInt(link.group(1));
            if (number <= generation) {
                isKept = number == generation && link.group(3).equals("kept");
            } else if (link.group(3).equals("kept")) {
                return isKept ? Long.parseLong(link.group(2)) : 0;
            }
        }
        return isKept ? Long.MAX_VALUE : 0;
    }

    /** Returns the last sequence at or before a time. If that may be in a gap, the result is in the gap. */
    long sequenceAt(final long timeNs) {
        for (final Piece piece : pieces.values()) {
            if (timeNs < end.timeNs() && timeNs < piece.segment.end().timeNs()) {
                final long[] found = {piece.segment.first() - 1};
                piece.segment.read(catalogue.store, record -> found[0] += record.timeNs() <= timeNs ? 1 : 0);
                if (found[0] < piece.last) {
                    return found[0];
                }
            }
        }
        return end.sequence();
    }

    /** Returns the lowest sequence from which no record is missing up to the given one. */
    long unbrokenFrom(final long last) {
        long first = last + 1;
        for (final Piece piece : pieces.headMap(last, true).descendingMap().values()) {
            if (piece.last < first - 1) {
                break;
            }
            first = piece.segment.first();
        }
        return first;
    }

    /** Returns the pieces that hold an unbroken range. */
    List<Piece> pieces(final long first, final long last) {
        return List.copyOf(pieces.subMap(pieces.floorKey(first), true, last, true).values());
    }

    /** Returns the first of the snapshots from which the records lead to a sequence, or null. */
    StoredSnapshot firstLeadingTo(final long last, final Stream<StoredSnapshot> snapshots) {
        final long first = unbrokenFrom(last);
        return snapshots.filter(each -> first <= last && each.sequence() >= first - 1 && each.sequence() <= last)
            .filter(each -> pieces.floorEntry(Math.max(first, each.sequence())).getValue().segment
                .holds(catalogue.store, each.sequence(), each.checksum())).findFirst().orElse(null);
    }

    /** Describes the gap that contains a sequence. */
    DamagedBackupException gapAt(final long sequence) {
        final Map.Entry<Long, Piece> before = pieces.floorEntry(sequence);
        final Long after = pieces.higherKey(sequence);
        final long held = catalogue.starts.stream().mapToLong(StoredSnapshot::sequence).filter(each -> each < sequence)
            .reduce(before == null ? 0 : before.getValue().last, Math::max);
        return new DamagedBackupException(held + 1, after == null ? end.sequence() : after - 1,
            "no object in " + catalogue.store + " holds them");
    }

    /** Returns the first and last sequence of each gap between two pieces. */
    List<List<Long>> gaps() {
        return pieces.values().stream().filter(piece -> pieces.higherKey(piece.last) != null)
            .map(piece -> List.of(piece.last + 1, pieces.higherKey(piece.last) - 1))
            .filter(gap -> gap.get(0) <= gap.get(1)).toList();
    }
}
