package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.api.RegisteredReader;
import io.everbook.api.internal.Internal;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.journal.ArchiveManifest.Part;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Backs up a journal to another directory, such as a network mount. For each completed journal file, the archive holds
 * a gzip file of its records in the {@link RecordLayout} format. A manifest lists their sequences and checksums. The
 * archive reads as a registered reader, so retention keeps records until they are archived.
 *
 * <p>This class is not thread-safe. Use a different reader name for each archive.
 */
public final class JournalArchive {
    private static final int BUFFER = 1 << 16;

    private final Path directory;

    /**
     * Creates a handle for an archive.
     *
     * @param directory the archive directory, which is created when something is archived.
     */
    public JournalArchive(final Path directory) {
        this.directory = directory;
    }

    /**
     * Checks whether a directory holds an archive.
     *
     * @param directory the directory to check.
     * @return true for an archive; false for a journal or anything else.
     */
    public static boolean isIn(final Path directory) {
        return ArchiveManifest.isIn(directory);
    }

    /**
     * {@return the sequence of the first archived record, or 0 if there is none}
     *
     * @hidden
     */
    @Internal
    public long firstSequence() {
        return ArchiveManifest.read(directory).parts().stream().mapToLong(Part::first).findFirst().orElse(0);
    }

    /** {@return the sequence of the last archived record, or 0 if there is none} */
    public long lastSequence() {
        return ArchiveManifest.read(directory).lastSequence();
    }

    /**
     * Archives all journal files that are not archived yet, except the last one, which is still being written.
     *
     * @param journal the journal directory.
     * @param name the name of the registered reader that tracks the progress.
     * @return the number of files added.
     * @throws EverbookException if there is a gap between the archive's last record and the reader's position.
     */
    public int add(final Path journal, final String name) {
        try (JournalReader files = JournalReader.open(journal);
            RegisteredReader reader = RegisteredReaders.open(journal, name, 0)) {
            PrivateDirectories.create(directory);
            final ArchiveManifest manifest = ArchiveManifest.read(directory);
            final int full = files.index().filesBelow(Long.MAX_VALUE).size();
            int added = 0;
            for (int file = files.index().fileWith(reader.nextSequence()); file < full; file++) {
                added += add(files, reader, files.index().firstSequenceOfFile(file + 1) - 1, manifest);
            }
            return added;
        } catch (final IOException e) {
            throw new EverbookException("cannot archive into " + directory + ": " + e, e);
        }
    }

    private int add(
        final JournalReader files, final RegisteredReader reader, final long last, final ArchiveManifest manifest)
        throws IOException {
        final long archived = manifest.lastSequence();
        final long first = reader.nextSequence();
        if (archived > 0 && first > archived + 1) {
            throw new EverbookException("the archive in " + directory + " ends at sequence " + archived
                + ", and the reader \"" + reader.name() + "\" is at " + first + ": it archived into another directory;"
                + " use another reader name");
        }
        final String name = String.format(Locale.ROOT, "%020d.gz", first);
        files.seek(first);
        final long before = files.chain();
        final long chain = write(reader, last, directory.resolve(name));
        final boolean isNew = last > archived;
        if (isNew) {
            manifest.add(new Part(first, last, before, chain, QueueFiles.cycle(files.directory(), JournalCycle.DAILY),
                name));
        }
        reader.commit();
        return isNew ? 1 : 0;
    }

    private static long write(final RegisteredReader reader, final long last, final Path file) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        long chain = 0;
        byte[] bytes = new byte[BUFFER];
        try (OutputStream out = new Compressed(Files.newOutputStream(unfinished))) {
            while (reader.nextSequence() <= last) {
                final JournalRecord record = reader.next();
                bytes = record.length() > bytes.length ? new byte[2 * record.length()] : bytes;
                record.buffer().getBytes(record.offset(), bytes, 0, record.length());
                out.write(bytes, 0, record.length());
                chain = record.checksum();
            }
        }
        FileSyncer.forcePath(unfinished);
        AtomicFiles.rename(unfinished, file);
        return chain;
    }

    /**
     * Restores a journal from the archive and verifies its checksum chain.
     *
     * @param out the directory of the new journal, which must be absent or empty.
     * @param progress is called periodically with the sequence reached.
     * @return the last sequence restored.
     * @throws EverbookException if a file is missing or damaged; the message names it.
     */
    public long restore(final Path out, final LongConsumer progress) {
        WholeCopy.requireEmpty(out);
        final ArchiveManifest manifest = ArchiveManifest.read(directory);
        if (manifest.parts().isEmpty()) {
            throw new EverbookException("there is no archive of a journal in " + directory);
        }
        final Part first = manifest.parts().get(0);
        try (JournalWriter writer = JournalWriter.open(
            JournalConfig.builder().directory(out).cycle(first.cycle()).conclude())) {
            if (first.first() > 1) {
                writer.beginAt(first.first(), first.before());
            }
            for (final Part part : manifest.parts()) {
                restore(part, writer);
                progress.accept(writer.lastSequence());
            }
            return writer.lastSequence();
        }
    }

    private void restore(final Part part, final JournalWriter writer) {
        final Path file = directory.resolve(part.file());
        final StreamedRecords records = new StreamedRecords(writer, file.toString());
        final byte[] bytes = new byte[BUFFER];
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file), BUFFER)) {
            for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
                records.onPart(buffer, 0, read);
            }
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + file + " of the archive: " + e, e);
        }
        if (writer.lastSequence() != part.last() || writer.chain() != part.chain()) {
            throw new EverbookException(file + " of the archive ends at sequence " + writer.lastSequence()
                + ", and the manifest says " + part.last() + ": the sequence or the checksum does not match");
        }
    }

    /** Uses the fastest compression level, to keep up with a journal that grows by megabytes per second. */
    private static final class Compressed extends GZIPOutputStream {
        private Compressed(final OutputStream out) throws IOException {
            super(new BufferedOutputStream(out, BUFFER), BUFFER);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
