package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.SnapshotSink;
import io.everbook.engine.SnapshotSource;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.files.SnapshotInput;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A file that holds an engine's state at one sequence. All integers are little-endian:
 * <pre>
 *   +--------------+---------------+-------------------------+--------+--------+-----------+
 *   | magic, 8     | length int32, | SBE record, 200 to 208, | length | zero   | hash      |
 *   | bytes        | zero int32    | a multiple of 8 bytes   | 0      | int32  | int64     |
 *   +--------------+---------------+-------------------------+--------+--------+-----------+
 *                  |  once for each record                   |
 * </pre>
 * The hash is the XXH64 of each record with its frame, seeded with the previous hash. The last record holds the
 * engine's full hash and the journal's chained checksum at that sequence.
 *
 * <p>The file is renamed to {@code snapshot-<sequence in 20 digits>.everbook} only after it has been synced, so a crash
 * leaves a complete snapshot or none. This class is not thread-safe.
 */
public final class SnapshotFile {
    static final String PREFIX = "snapshot-";
    static final String SUFFIX = ".everbook";
    /** The suffix of a snapshot that is being written. If a crash leaves such a file, the next start deletes it. */
    public static final String UNFINISHED = ".unfinished";

    private final Path path;
    private final SnapshotInput.Summary summary;

    private SnapshotFile(final Path path, final SnapshotInput.Summary summary) {
        this.path = path;
        this.summary = summary;
    }

    /**
     * Writes a snapshot. The caller must first sync the journal up to the engine's sequence.
     *
     * @param engine the engine, which is not modified.
     * @param chain the checksum of the journal record at the engine's sequence.
     * @param directory the snapshot directory, which is created if necessary.
     * @param stopPoints a hook for crash tests; pass {@code StopPoints.NONE} otherwise.
     * @return the finished file.
     */
    public static Path write(
        final MatchingEngine engine, final long chain, final Path directory, final StopPoints stopPoints) {
        return write(engine.sequence(), sink -> engine.writeSnapshot(chain, sink), directory, stopPoints);
    }

    static Path write(
        final long sequence, final Consumer<SnapshotSink> records, final Path directory, final StopPoints stopPoints) {
        final String name = nameOf(sequence);
        final Path unfinished = directory.resolve(name + UNFINISHED);
        try {
            PrivateDirectories.create(directory);
            AtomicFiles.write(unfinished, directory.resolve(name), channel -> {
                final SnapshotFrames frames = new SnapshotFrames(channel);
                records.accept(frames);
                frames.flush();
                stopPoints.reached(StopPoint.MID_SNAPSHOT, sequence);
                frames.finish();
            });
            return directory.resolve(name);
        } catch (final IOException | UncheckedIOException | EverbookException e) {
            unfinished.toFile().delete();
            throw new EverbookException("cannot write the snapshot " + unfinished + ": " + e, e);
        }
    }

    /**
     * Verifies and syncs a snapshot that was copied from elsewhere, and then gives it its final name.
     *
     * @param copy the copied file, in the snapshot directory.
     * @return the snapshot.
     * @throws EverbookException if the file is damaged or cannot be renamed.
     */
    public static SnapshotFile adopt(final Path copy) {
        final SnapshotFile file = load(copy);
        final Path named = copy.resolveSibling(nameOf(file.sequence()));
        try {
            AtomicFiles.commit(copy, named);
            return new SnapshotFile(named, file.summary);
        } catch (final IOException e) {
            throw new EverbookException("cannot store the snapshot as " + named + ": " + e, e);
        }
    }

    private static String nameOf(final long sequence) {
        return String.format(Locale.ROOT, "%s%020d%s", PREFIX, sequence, SUFFIX);
    }

    /**
     * Lists the finished snapshots in a directory without reading them.
     *
     * @param directory the snapshot directory, which need not exist.
     * @return the paths, newest first.
     */
    public static List<Path> list(final Path directory) {
        final List<Path> files = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, PREFIX + "*" + SUFFIX)) {
                stream.forEach(files::add);
            } catch (final IOException e) {
                throw new EverbookException("cannot list the snapshots in " + directory + ": " + e, e);
            }
        }
        files.sort(Collections.reverseOrder());
        return files;
    }

    /**
     * Finds the newest finished snapshot at or before a sequence, by its file name alone.
     *
     * @param directory the snapshot directory.
     * @param maxSequence the highest acceptable sequence.
     * @return the path, or null if there is none.
     */
    public static Path newest(final Path directory, final long maxSequence) {
        return list(directory).stream().filter(file -> sequenceOf(file) <= maxSequence).findFirst().orElse(null);
    }

    /**
     * Parses the sequence from a snapshot's file name.
     *
     * @param file the snapshot.
     * @return the sequence, or {@link Long#MAX_VALUE} if the name is not a valid snapshot name.
     */
    public static long sequenceOf(final Path file) {
        final String name = file.getFileName().toString();
        try {
            return Long.parseLong(name.substring(PREFIX.length(), name.length() - SUFFIX.length()));
        } catch (final NumberFormatException | IndexOutOfBoundsException e) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * Verifies a snapshot. Its content is not kept in memory: {@code restore} reads the file again.
     *
     * @param file the snapshot.
     * @return the verified snapshot.
     * @throws EverbookException naming file, offset and what is wrong.
     */
    public static SnapshotFile load(final Path file) {
        return new SnapshotFile(file, SnapshotInput.verify(file));
    }

    /** {@return the path of the file} */
    public Path path() {
        return path;
    }

    /** {@return the sequence of the last command that the snapshot includes} */
    public long sequence() {
        return summary.sequence();
    }

    /** {@return the checksum of the journal record at the snapshot's sequence} */
    public long chain() {
        return summary.chain();
    }

    /** {@return the value of {@link MatchingEngine#fullHash()} when the snapshot was taken} */
    public long fullHash() {
        return summary.fullHash();
    }

    /**
     * Restores an engine from this snapshot.
     *
     * @param config the settings with which the original engine was created.
     * @return a new engine.
     * @throws EverbookException if the snapshot is damaged or does not match the settings.
     */
    public MatchingEngine restore(final EngineConfig config) {
        return restore(source -> MatchingEngine.restore(config, source));
    }

    /**
     * Restores an engine from this snapshot with a custom factory.
     *
     * @param engine creates the engine from the snapshot's records.
     * @return the engine.
     * @throws EverbookException if the snapshot cannot be restored.
     */
    public MatchingEngine restore(final Function<SnapshotSource, MatchingEngine> engine) {
        try (SnapshotInput input = new SnapshotInput(path)) {
            return engine.apply(new Records(input));
        } catch (final EverbookException e) {
            throw new EverbookException("the snapshot " + path + " cannot be restored: " + e.getMessage(), e);
        }
    }

    private record Records(SnapshotInput input) implements SnapshotSource {
        @Override
        public boolean next() {
            return input.next();
        }

        @Override
        public DirectBuffer buffer() {
            return input.buffer();
        }

        @Override
        public int offset() {
            return input.offset();
        }

        @Override
        public int length() {
            return input.length();
        }
    }
}
