package io.everbook.journal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.ToIntFunction;

/**
 * Maps sequences to journal files by the first sequence of each file. That sequence is read on first use, so a journal
 * with many files opens quickly.
 */
final class FileTable {
    /** The sequence of a first record that was not read yet, or cannot be. */
    static final long UNKNOWN = -1;

    private final ToIntFunction<Path> cycles;
    private final IntToLongFunction firstSequences;
    private final List<Entry> files = new ArrayList<>();
    private final List<Path> unread = new ArrayList<>();

    /**
     * Begins an empty one.
     *
     * @param cycles         tells the cycle that a file is named by.
     * @param firstSequences looks up the first sequence of a cycle; {@link #UNKNOWN} if none can be read.
     */
    FileTable(final ToIntFunction<Path> cycles, final IntToLongFunction firstSequences) {
        this.cycles = cycles;
        this.firstSequences = firstSequences;
    }

    /**
     * Adds those that are new. What no record can be read of at either end does not count yet.
     *
     * @param present all that there are, the oldest first.
     */
    void add(final List<Path> present) {
        unread.clear();
        for (final Path file : present) {
            if (files.isEmpty() || file.compareTo(files.get(size() - 1).path) > 0) {
                files.add(new Entry(file));
            }
        }
        while (!isEmpty() && !isReadable(size() - 1)) {
            unread.add(0, files.remove(size() - 1).path);
        }
        while (!isEmpty() && !isReadable(0)) {
            unread.add(0, files.remove(0).path);
        }
    }

    /** Those at either end of which no record can be read. */
    List<Path> unread() {
        return unread;
    }

    /** Forgets the files below a cycle. */
    void dropBelow(final int cycle) {
        int gone = 0;
        while (gone < size() && cycle(gone) < cycle) {
            gone++;
        }
        if (gone > 0) {
            files.subList(0, gone).clear();
        }
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    int size() {
        return files.size();
    }

    int cycle(final int place) {
        return files.get(place).cycle();
    }

    Path path(final int place) {
        return files.get(place).path;
    }

    /** Whether a record can be read there. */
    boolean isReadable(final int place) {
        return files.get(place).firstSequence() != UNKNOWN;
    }

    /** The sequence of the first record; of the next one that can be read if the file's own cannot. */
    long firstSequence(final int place) {
        return isReadable(place) ? files.get(place).firstSequence() : firstSequence(place + 1);
    }

    /**
     * The file that holds a sequence, or would: most ask for the first of all, or for one of the last file.
     *
     * @return -1 if the sequence is below the first of all.
     */
    int placeOf(final long sequence) {
        if (isEmpty() || sequence <= firstSequence(0)) {
            return !isEmpty() && sequence == firstSequence(0) ? 0 : -1;
        }
        int low = 0;
        int high = size() - 1;
        int middle = high;
        while (low < high) {
            if (firstSequence(middle) <= sequence) {
                low = middle;
            } else {
                high = middle - 1;
            }
            middle = low + (high - low + 1) / 2;
        }
        return low;
    }

    /** What is asked of a file is found out then. */
    private final class Entry {
        private static final int UNNAMED = -1;

        private final Path path;
        private int cycle = UNNAMED;
        private long firstSequence = UNKNOWN;

        private Entry(final Path path) {
            this.path = path;
        }

        private int cycle() {
            if (cycle == UNNAMED) {
                cycle = cycles.applyAsInt(path);
            }
            return cycle;
        }

        private long firstSequence() {
            if (firstSequence == UNKNOWN) {
                firstSequence = firstSequences.applyAsLong(cycle());
            }
            return firstSequence;
        }
    }
}
