package io.everbook.journal;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.agrona.collections.LongArrayList;

/**
 * Repairs, in place, the first journal file that a power loss may have torn. The file is intact up to the last synced
 * record, so only the data after that record and the 256 MB before it are read, and the damaged end is cut off. The
 * time therefore depends on the unsynced data and not on the file's size.
 */
final class TornFile {
    private static final long SCAN_LENGTH = 256L << 20;
    private static final int STEP = 1024;
    private static final long PIECE = 1 << 20;

    private final Path file;
    private final LongArrayList places = new LongArrayList();
    private ChainCheck check;
    private long from;
    private long last;
    private long end;
    private boolean isWhole;
    private boolean isBlankBehind;

    private TornFile(final Path file) {
        this.file = file;
    }

    /**
     * Reads a file from a record on.
     *
     * @param file to be repaired.
     * @param first sequence of its first record.
     * @param onDisk of the last record that cannot be torn.
     * @return null where the file does not tell where that lies, so that it must be read whole.
     */
    static TornFile read(final Path file, final long first, final long onDisk) throws IOException {
        if (first < 1 || onDisk < first) {
            return null;
        }
        final TornFile torn = new TornFile(file);
        try (FileIndex index = FileIndex.open(file)) {
            return index != null && torn.read(index, first, onDisk - first) ? torn : null;
        }
    }

    private boolean read(final FileIndex index, final long first, final long number) throws IOException {
        from = before(index, number);
        final long place = index.place(from);
        check = new ChainCheck(first + from - 1, 0, false);
        if (place <= 0) {
            return false;
        }
        try (CycleScan scan = new CycleScan(file, place)) {
            read(scan, index.spacing());
        }
        return !places.isEmpty() && index.hasRoom(from, from + (places.size() - 1L) * index.spacing(), end);
    }

    /** Damage of what was on the disk is to be found while a copy or a peer may still have it. */
    private static long before(final FileIndex index, final long number) throws IOException {
        long found = number - number % index.spacing();
        while (found > 0 && index.place(found) == 0) {
            found -= index.spacing();
        }
        final long enough = index.place(found) - SCAN_LENGTH;
        final long step = (long) STEP * index.spacing();
        while (found > step && index.place(found) > enough && index.place(found - step) > 0) {
            found -= step;
        }
        return found <= step ? 0 : found;
    }

    private void read(final CycleScan scan, final int spacing) throws IOException {
        long number = 0;
        isWhole = true;
        while (isWhole && scan.next()) {
            final long place = scan.position() - Integer.BYTES;
            isWhole = check.follows(scan.buffer(), scan.offset(), scan.length());
            if (isWhole) {
                last = place;
                if (number++ % spacing == 0) {
                    places.addLong(place);
                }
            } else {
                end = place;
            }
        }
        if (isWhole) {
            end = scan.end();
            isBlankBehind = scan.isBlankBehind();
        }
    }

    /** Behind its last whole record. */
    ChainCheck behind() {
        return new ChainCheck(check.sequence(), check.chain(), true);
    }

    /** Whether the journal may continue in the next file. */
    boolean isWhole() {
        return isWhole;
    }

    /** Where the next record will be marked. */
    long end() {
        return end;
    }

    /** How much has to be kept aside. */
    long lost() {
        return isBlankBehind ? 0 : file.toFile().length() - end;
    }

    /**
     * Cuts off what is not whole, and keeps it.
     *
     * @param aside a file to be made, which holds that where it lay.
     */
    void repair(final Path aside) throws IOException {
        if (!isBlankBehind) {
            keep(aside);
        }
        try (FileIndex index = FileIndex.open(file)) {
            index.rewrite(from, places, last);
            index.clearBehind(end);
        }
    }

    private void keep(final Path aside) throws IOException {
        try (SparseFile sparse = new SparseFile(file);
            FileChannel source = FileChannel.open(file, READ);
            FileChannel target = FileChannel.open(aside, CREATE_NEW, READ, WRITE)) {
            long position = sparse.nextData(end);
            while (position != SparseFile.NONE) {
                target.position(position);
                position = sparse.nextData(position + source.transferTo(position, PIECE, target));
            }
            target.force(true);
        }
    }
}
