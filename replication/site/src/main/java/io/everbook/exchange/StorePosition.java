package io.everbook.exchange;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The position of a trade store: the last record that it has received, and the first that it received of each recent
 * generation. A generation has one history, so those records show where a journal leaves the store's history, even
 * after promotions that this site has never seen. Immutable.
 */
record StorePosition(List<Mark> starts, Mark last) {
    static final StorePosition NONE = new StorePosition(List.of(), new Mark(0, 0, 0));
    /** The result of {@link #lastKeptIn} for a journal that has yet to receive the store's history. */
    static final long BEHIND = -1;

    private static final int MAX_STARTS = 8;

    /** A record. */
    record Mark(int generation, long sequence, long checksum) {
        static Mark of(final JournalRecord record) {
            return new Mark(Epoch.generation(record.epoch()), record.sequence(), record.checksum());
        }

        static Mark parse(final String text) {
            final String[] parts = text.split(":");
            return new Mark(Integer.parseInt(parts[0]), Long.parseLong(parts[1]), Long.parseUnsignedLong(parts[2], 16));
        }

        String text() {
            return generation + ":" + sequence + ":" + Long.toHexString(checksum);
        }
    }

    static StorePosition parse(final String text) {
        if (text == null || text.isEmpty()) {
            return NONE;
        }
        try {
            final List<Mark> marks = Stream.of(text.split(",")).map(Mark::parse).toList();
            return new StorePosition(marks.subList(0, marks.size() - 1), marks.get(marks.size() - 1));
        } catch (final NumberFormatException | IndexOutOfBoundsException ex) {
            throw new EverbookException("the store's position is '" + text + "', which no batch has supplied", ex);
        }
    }

    String text() {
        return Stream.concat(starts.stream(), Stream.of(last)).map(Mark::text).collect(Collectors.joining(","));
    }

    /** Returns the position after dropping what follows {@code lastKept}, and adding further records. */
    StorePosition after(final long lastKept, final List<Mark> laterStarts, final Mark newLast) {
        final List<Mark> all = new ArrayList<>(starts);
        all.removeIf(start -> start.sequence() > lastKept);
        for (final Mark start : laterStarts) {
            if (all.isEmpty() || all.get(all.size() - 1).generation() != start.generation()) {
                all.add(start);
            }
        }
        return new StorePosition(List.copyOf(all.subList(Math.max(0, all.size() - MAX_STARTS), all.size())), newLast);
    }

    /**
     * Returns the last record that the store shares with a journal, or {@link #BEHIND}. Only a journal of a later
     * generation takes records back, so a site that has missed a promotion cannot undo its successor's work.
     *
     * @throws EverbookException if no promotion explains why they differ.
     */
    long lastKeptIn(final JournalReader journal) {
        // The journal grows meanwhile, so every comparison uses this one end.
        final long end = journal.lastSequence();
        if (last.sequence() == 0 || holds(journal, last, end)) {
            return last.sequence();
        }
        final int generation = generationAt(journal, end);
        if (generation < last.generation() || generation == last.generation() && end < last.sequence()) {
            return BEHIND;
        }
        for (int i = starts.size() - 1; i >= 0 && generation > last.generation(); i--) {
            if (holds(journal, starts.get(i), end)) {
                final long stored = i == starts.size() - 1 ? last.sequence() : starts.get(i + 1).sequence() - 1;
                final long lastKept = Math.min(stored, endOf(starts.get(i).generation(), journal, end));
                if (lastKept < last.sequence()) {
                    return lastKept;
                }
                break;
            }
        }
        throw new EverbookException("the store has received another record " + last.sequence() + " than the journal"
            + " holds, so it belongs to another exchange, or the exchange was restored; use an empty store");
    }

    /** A deleted record cannot be compared, and counts as equal. */
    private static boolean holds(final JournalReader journal, final Mark mark, final long end) {
        if (mark.sequence() < journal.firstSequence() || mark.sequence() > end) {
            return mark.sequence() <= end;
        }
        journal.seek(mark.sequence());
        return journal.next().checksum() == mark.checksum();
    }

    /** Returns the last record of a generation or of an earlier one. Generations rise along a journal. */
    private static long endOf(final int generation, final JournalReader journal, final long end) {
        long low = journal.firstSequence() - 1;
        long high = end;
        while (low < high) {
            final long middle = (low + high + 1) >>> 1;
            if (generationAt(journal, middle) > generation) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        return low;
    }

    private static int generationAt(final JournalReader journal, final long sequence) {
        journal.seek(sequence);
        return Epoch.generation(journal.next().epoch());
    }
}
