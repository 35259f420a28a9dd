package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.format.CompactCodec;
import net.openhft.chronicle.wire.Wires;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static java.nio.file.StandardOpenOption.WRITE;

/**
 * Repairs the end of a journal after a power loss. The disk may hold any subset of the unsynced pages of records,
 * indexes and headers. The file with the last synced record is truncated after its last valid record
 * ({@link TornFile}). Later files are rewritten from their records, and the first record that breaks the chain ends the
 * journal. Discarded data is kept in a file with the suffix {@value #SUFFIX}.
 *
 * <p>If synced records are missing, the disk has lost or damaged them, and the journal is not opened. An interrupted
 * repair is repeated at the next start.
 */
final class TornTail {
    static final String SUFFIX = ".torn";

    private static final String ASIDE = "mended";

    private final JournalConfig config;
    private final Path directory;
    private final WriterRun run;
    private final List<Path> files;
    private ChainCheck check;
    private Path former;
    private long formerEnd;
    private long end;
    private long longest;
    private boolean isLeft;
    private boolean isWhole = true;

    TornTail(final JournalConfig config, final WriterRun run) {
        this.config = config;
        this.directory = config.directory();
        this.run = run;
        files = QueueFiles.cycleFiles(directory);
    }

    /**
     * Repairs the journal.
     *
     * @return the last sequence after the repair.
     */
    long repair() {
        try {
            if (files.isEmpty()) {
                Files.deleteIfExists(directory.resolve(QueueFiles.METADATA));
            }
            final int from = fileOfForced();
            final TornFile torn = files.isEmpty() ? null
                : TornFile.read(files.get(from), firstSequence(files.get(from)), run.syncedSequence());
            if (torn == null) {
                rewriteAll(from);
            } else {
                cut(torn, from);
            }
            FileSyncer.forcePath(directory);
            return check.sequence();
        } catch (final IOException e) {
            throw new EverbookException("cannot repair the end of the journal in " + directory + ": " + e, e);
        }
    }

    private void rewriteAll(final int from) throws IOException {
        run.requireForced(readableFrom(from, checkBefore(from)));
        requireRoom();
        check = checkBefore(from);
        rewriteFrom(from);
    }

    private void cut(final TornFile torn, final int place) throws IOException {
        longest = torn.lost();
        run.requireForced(torn.isWhole() ? readableFrom(place + 1, torn.behind()) : torn.behind().sequence());
        requireRoom();
        former = files.get(place);
        torn.repair(aside(former));
        formerEnd = torn.end();
        check = torn.behind();
        isWhole = torn.isWhole();
        rewriteFrom(place + 1);
    }

    private long readableFrom(final int from, final ChainCheck all) throws IOException {
        boolean whole = true;
        for (int i = from; i < files.size() && whole; i++) {
            final long before = all.sequence();
            try (CycleScan scan = new CycleScan(files.get(i))) {
                while (whole && scan.next()) {
                    whole = all.follows(scan.buffer(), scan.offset(), scan.length());
                }
                longest = Math.max(longest, scan.end());
            }
            whole &= all.sequence() > before;
        }
        return all.sequence();
    }

    private void requireRoom() {
        final long free = directory.toFile().getUsableSpace();
        if (!files.isEmpty() && free - config.freeSpaceFloor() < longest) {
            throw new EverbookException("a power cut may have torn the journal in " + directory + ": the repair needs "
                + longest + " bytes above the floor of " + config.freeSpaceFloor() + ", and " + free
                + " are free. Nothing was changed: free disk space, then start again");
        }
    }

    private void rewriteFrom(final int from) throws IOException {
        for (int i = from; i < files.size(); i++) {
            final long before = check.sequence();
            if (isWhole) {
                isWhole = rewrite(files.get(i));
            }
            if (check.sequence() == before) {
                Files.move(files.get(i), aside(files.get(i)));
                isWhole = false;
            } else {
                endFormer();
                former = files.get(i);
                formerEnd = end;
            }
        }
    }

    /** Marks the end of a file that another one follows, without which no reader continues to that. */
    private void endFormer() throws IOException {
        if (former != null) {
            final ByteBuffer mark = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            try (FileChannel channel = FileChannel.open(former, WRITE)) {
                channel.write(mark.putInt(0, Wires.END_OF_DATA), formerEnd);
                channel.force(false);
            }
        }
    }

    /**
     *
     * @return whether the journal may continue in the next file.
     */
    private boolean rewrite(final Path file) throws IOException {
        final Path folder = directory.resolve(ASIDE);
        IoUtil.delete(folder.toFile(), true);
        PrivateDirectories.create(folder);
        final long before = check.sequence();
        final boolean whole = copy(file, configOf(folder, file));
        if (check.sequence() > before) {
            replace(file, folder.resolve(file.getFileName()));
        }
        IoUtil.delete(folder.toFile(), true);
        return whole;
    }

    private boolean copy(final Path file, final JournalConfig to) throws IOException {
        try (CycleScan scan = new CycleScan(file); QueueAppender appender = new QueueAppender(to)) {
            appender.start(0, 0);
            final boolean whole = copy(scan, appender);
            end = appender.end();
            return whole;
        }
    }

    private boolean copy(final CycleScan scan, final QueueAppender appender) throws IOException {
        isLeft = true;
        while (scan.next()) {
            if (!check.follows(scan.buffer(), scan.offset(), scan.length())) {
                return false;
            }
            appender.append(check.timeNs(), scan.buffer().addressOffset() + scan.offset(), scan.length());
        }
        isLeft = !scan.isBlankBehind();
        return true;
    }

    private JournalConfig configOf(final Path folder, final Path file) {
        return JournalConfig.builder()
            .directory(folder)
            .cycle(JournalCycle.ofFile(file.getFileName().toString()))
            .blockSize(config.blockSize())
            .freeSpaceFloor(config.freeSpaceFloor())
            .conclude();
    }

    private void replace(final Path file, final Path repaired) throws IOException {
        FileSyncer.forcePath(repaired);
        if (isLeft) {
            Files.createLink(aside(file), file);
        }
        AtomicFiles.rename(repaired, file);
    }

    private static Path aside(final Path file) {
        Path aside = file.resolveSibling(file.getFileName() + SUFFIX);
        for (int again = 1; Files.exists(aside); again++) {
            aside = file.resolveSibling(file.getFileName() + SUFFIX + again);
        }
        return aside;
    }

    private int fileOfForced() throws IOException {
        for (int i = files.size() - 1; i > 0; i--) {
            final long first = firstSequence(files.get(i));
            if (first > 0 && first <= run.syncedSequence()) {
                return i;
            }
        }
        return 0;
    }

    private ChainCheck checkBefore(final int from) throws IOException {
        final long first = files.isEmpty() ? 0 : firstSequence(files.get(from));
        if (from > 0) {
            return new ChainCheck(first - 1, 0, false);
        }
        final JournalBegin begin = JournalBegin.read(directory);
        if (first == 0 && begin.isEmpty()) {
            return new ChainCheck(begin.sequence() - 1, begin.chain(), true);
        }
        return first > 1 && first <= begin.sequence()
            ? new ChainCheck(first - 1, begin.chain(), first == begin.sequence())
            : new ChainCheck(0, 0, true);
    }

    private static long firstSequence(final Path file) throws IOException {
        try (CycleScan scan = new CycleScan(file)) {
            return scan.next() && scan.length() >= CompactCodec.MIN_STORED_LENGTH
                ? scan.buffer().getLong(scan.offset(), ByteOrder.LITTLE_ENDIAN) : 0;
        }
    }
}
