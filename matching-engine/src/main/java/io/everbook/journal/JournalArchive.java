package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.api.RegisteredReader;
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

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

/**
 * Keeps a journal's records elsewhere, on a mounted directory: for each file of the journal that is full, one of its
 * records, back to back as {@link RecordLayout} draws them, compressed by gzip; and a manifest of sequences and
 * checksums. The records are read as a registered reader does, so that retention waits for them.
 *
 * <p>One thread; one archive a name.
 */
public final class JournalArchive {
    private static final int BUFFER = 1 << 16;

    private final Path directory;

    /**
     * Names an archive.
     *
     * @param directory that holds it, made when something is archived.
     */
    public JournalArchive(final Path directory) {
        this.directory = directory;
    }

    /**
     * Whether a directory holds an archive.
     *
     * @param directory any.
     * @return false for a journal.
     */
    public static boolean isIn(final Path directory) {
        return ArchiveManifest.isIn(directory);
    }

    /**
     * The last record that is archived.
     *
     * @return its sequence; 0: none is.
     */
    public long lastSequence() {
        return ArchiveManifest.read(directory).lastSequence();
    }

    /**
     * Archives what isn't yet of the journal's files, but for the last, which still grows.
     *
     * @param journal directory of the journal.
     * @param name    that the reader's position is kept by.
     * @return how many files were added.
     * @throws EverbookException if records are missing between the archive's last and the reader's next.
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
        Files.move(unfinished, file, ATOMIC_MOVE, REPLACE_EXISTING);
        return chain;
    }

    /**
     * Makes a journal of the archive's records, each held to the checksum of the one before.
     *
     * @param out      directory of the new journal, absent or empty.
     * @param progress told the sequence reached, now and then.
     * @return the last sequence.
     * @throws EverbookException if a file is missing or damaged, naming it.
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

    /** Quick rather than small: a journal that grows by megabytes a second is not to be waited for. */
    private static final class Compressed extends GZIPOutputStream {
        private Compressed(final OutputStream out) throws IOException {
            super(new BufferedOutputStream(out, BUFFER), BUFFER);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
