package io.everbook.cli.backup;

import io.everbook.client.history.Lineage;
import io.everbook.journal.RecordView;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.protocol.BranchChoice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The segments that lead to one record. They are found by following the checksums backwards, which leaves out other
 * branches and the duplicates of other writers. A timeline may have gaps.
 */
final class Timeline implements BranchChoice.Branch<Timeline> {
    final Point end;

    private final Catalogue catalogue;
    /** Identifies the branch that continues before a gap. It is null if the target no longer holds it. */
    private final Lineage lineage;
    /** The pieces by their first sequence. */
    private final TreeMap<Long, Piece> pieces = new TreeMap<>();
    private final Map<Timeline, Long> shared = new HashMap<>();
    private Segment lastRead;
    private List<Point> lastReadRecords;

    /** The records of a segment up to a sequence. */
    record Piece(Segment segment, long last) {
        /** Passes on the records of pieces in order. */
        static void readAll(final ObjectStore store, final List<Piece> pieces, final Consumer<RecordView> records) {
            try (ReadAhead<Segment> objects = Segment.readAhead(store, pieces.stream().map(Piece::segment).toList())) {
                pieces.forEach(piece -> piece.segment.parse(objects.next(), record -> {
                    if (record.sequence() <= piece.last) {
                        records.accept(record);
                    }
                }));
            }
        }
    }

    Timeline(final Catalogue catalogue, final Point end) {
        this.catalogue = catalogue;
        this.end = end;
        lineage = catalogue.lineage(end);
        Segment next = new Segment(end.sequence() + 1, end.checksum(), end);
        while (next.first() > 1) {
            final List<Segment> adjacent = catalogue.endingAt(next.first() - 1, next.before());
            final Segment found = adjacent.isEmpty() ? overlap(next) : adjacent.get(0);
            final Piece piece = found == null ? beforeGap(next) : new Piece(found, next.first() - 1);
            if (piece == null) {
                break;
            }
            next = piece.segment;
            pieces.put(next.first(), piece);
        }
    }

    private Segment overlap(final Segment next) {
        return catalogue.segments.stream()
            .filter(each -> each.first() < next.first() && isIn(each, next.first() - 1, next.before(), false))
            .findFirst().orElse(null);
    }

    private boolean isIn(final Segment segment, final long sequence, final long checksum, final boolean ifDamaged) {
        try {
            return segment.holds(catalogue.store, sequence, checksum);
        } catch (final DamagedBackupException damaged) {
            return ifDamaged;
        }
    }

    private Piece beforeGap(final Segment next) {
        return catalogue.segments.stream().filter(each -> each.end().compareTo(next.end()) < 0)
            .map(each -> new Piece(each, Math.min(each.last(), lastKept(each.end().generation()))))
            .filter(piece -> piece.segment.first() <= piece.last && piece.last < next.first() - 1)
            .sorted(Comparator.comparing((Piece piece) -> piece.segment.end()).reversed())
            .filter(piece -> isOfOwnGeneration(piece.segment.end()) && fitsNextGeneration(piece))
            .findFirst().orElse(null);
    }

    /** Returns the last sequence that this history has kept of a generation. */
    private long lastKept(final int generation) {
        if (lineage == null) {
            return Long.MAX_VALUE;
        }
        if (lineage.kept(generation) == null && !lineage.hasForgotten(generation)) {
            return 0;
        }
        final Lineage.Link next = lineage.after(generation);
        return next == null ? Long.MAX_VALUE : next.sequence();
    }

    /** Two promotions that did not know of each other can have the same number. */
    private boolean isOfOwnGeneration(final Point point) {
        final Lineage.Link own = lineage == null ? null : lineage.kept(point.generation());
        final Lineage other = own == null ? null : catalogue.lineage(point);
        return other == null || other.keeps(own);
    }

    private boolean fitsNextGeneration(final Piece piece) {
        final Lineage.Link next = lineage == null ? null : lineage.after(piece.segment.end().generation());
        return next == null || next.sequence() != piece.last || isIn(piece.segment, piece.last, next.checksum(), true);
    }

    @Override
    public Lineage lineage() {
        return lineage != null ? lineage
            : new Lineage(0, List.of(new Lineage.Link(end.generation(), 0, 0, 0, false, false)));
    }

    @Override
    public long lastSequence() {
        return end.sequence();
    }

    /** Whether a record is part of this history. Where no checksum is stored, its generation and time must fit. */
    boolean holds(final Point point) {
        if (point.sequence() > end.sequence()) {
            return false;
        }
        final Long checksum = checksumAt(point.sequence());
        if (checksum != null) {
            return checksum == point.checksum();
        }
        final Map.Entry<Long, Piece> later = pieces.higherEntry(point.sequence());
        return point.compareTo(later == null ? end : later.getValue().segment.end()) < 0
            && point.sequence() <= lastKept(point.generation()) && isOfOwnGeneration(point);
    }

    /** Whether the stored checksums prove that a record is part of this history. */
    boolean holds(final long sequence, final long checksum) {
        return Long.valueOf(checksum).equals(checksumAt(sequence));
    }

    /** Returns the checksum of a record, or null if the record is missing or damaged. */
    private Long checksumAt(final long sequence) {
        final Piece next = pieces.get(sequence + 1);
        if (next != null) {
            return next.segment.before();
        }
        final Point record = recordAt(sequence);
        return record == null ? null : record.checksum();
    }

    /** In a gap, the result is the time before it. Before the first stored record, it is that record's time. */
    @Override
    public long timeNs(final long sequence) {
        final Point record = recordAt(sequence);
        if (record != null) {
            return record.timeNs();
        }
        if (sequence < first()) {
            return recordAt(first()) == null ? 0 : timeNs(first());
        }
        final Piece before = pieces.floorEntry(sequence).getValue();
        return timeNs(before.last < sequence ? before.last : before.segment.first() - 1);
    }

    @Override
    public long sharedWith(final Timeline other) {
        return shared.computeIfAbsent(other, this::searchShared);
    }

    private long searchShared(final Timeline other) {
        long low = Math.max(first(), other.first()) - 1;
        long high = Math.min(end.sequence(), other.end.sequence());
        if (low > high || !agrees(other, low)) {
            return 0;
        }
        while (low < high) {
            final long middle = high - (high - low) / 2;
            if (agrees(other, middle)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private boolean agrees(final Timeline other, final long sequence) {
        final Piece own = pieceAt(sequence);
        return own != null && own.equals(other.pieceAt(sequence))
            || Objects.equals(checksumAt(sequence), other.checksumAt(sequence));
    }

    @Override
    public boolean isUsedAfter(final long sequence) {
        long checked = sequence;
        while (checked < end.sequence()) {
            final Piece piece = pieceAt(checked + 1);
            if (piece == null || isUsedAfter(piece, checked)) {
                return true;
            }
            checked = piece.last;
        }
        return false;
    }

    private boolean isUsedAfter(final Piece piece, final long sequence) {
        final boolean[] isUsed = {false};
        try {
            piece.segment.read(catalogue.store, record ->
                isUsed[0] |= record.sequence() > sequence && record.sequence() <= piece.last && isUse(record));
            return isUsed[0];
        } catch (final DamagedBackupException damaged) {
            return true;
        }
    }

    private static boolean isUse(final RecordView record) {
        return record.commandLength() >= MessageHeaderDecoder.ENCODED_LENGTH && !BranchChoice.isHousekeeping(
            new MessageHeaderDecoder().wrap(record.buffer(), record.commandOffset()).templateId());
    }

    /** If the sequence may be in a gap or in a damaged segment, the result is in there. */
    @Override
    public long sequenceAt(final long timeNs) {
        for (final Piece piece : pieces.values()) {
            if (timeNs < end.timeNs() && timeNs < piece.segment.end().timeNs()) {
                final List<Point> records = records(piece.segment);
                final long found =
                    piece.segment.first() - 1 + records.stream().filter(each -> each.timeNs() <= timeNs).count();
                if (found < piece.last) {
                    return records.isEmpty() ? piece.segment.first() : found;
                }
            }
        }
        return end.sequence();
    }

    private long first() {
        return pieces.isEmpty() ? end.sequence() : pieces.firstKey();
    }

    private Piece pieceAt(final long sequence) {
        final Map.Entry<Long, Piece> found = pieces.floorEntry(sequence);
        return found == null || found.getValue().last < sequence ? null : found.getValue();
    }

    private Point recordAt(final long sequence) {
        final Piece piece = pieceAt(sequence);
        if (sequence == end.sequence() || piece == null) {
            return sequence == end.sequence() ? end : null;
        }
        if (sequence == piece.segment.last()) {
            return piece.segment.end();
        }
        final List<Point> records = records(piece.segment);
        return records.isEmpty() ? null : records.get((int) (sequence - piece.segment.first()));
    }

    /** Returns no records if the segment is damaged. */
    private List<Point> records(final Segment segment) {
        if (!segment.equals(lastRead)) {
            final List<Point> records = new ArrayList<>();
            try {
                segment.read(catalogue.store, record -> records.add(Point.of(record)));
            } catch (final DamagedBackupException damaged) {
                records.clear();
            }
            lastRead = segment;
            lastReadRecords = records;
        }
        return lastReadRecords;
    }

    /** Returns the points at which this history has stored its settings, newest first. */
    List<Point> points() {
        return Stream.concat(Stream.of(end), pieces.descendingMap().values().stream()
            .filter(piece -> piece.last == piece.segment.last()).map(piece -> piece.segment.end())).distinct().toList();
    }

    /** Whether a restore of this history may read a segment. */
    boolean uses(final Segment segment) {
        final Piece piece = pieces.get(segment.first());
        return piece != null && piece.segment.equals(segment);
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
