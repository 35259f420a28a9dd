package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.RegisteredReader;
import io.everbook.api.internal.Internal;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Manages named journal readers whose positions are persistent. Retention keeps all records that such a reader has not
 * processed. Positions are stored in the journal's subdirectory {@value #DIRECTORY}. Any thread may call these methods.
 */
public final class RegisteredReaders {
    /** The subdirectory of the journal that holds one position file per reader. */
    public static final String DIRECTORY = "readers";

    private static final String SUFFIX = ".position";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private RegisteredReaders() {
    }

    /**
     * The committed position of a registered reader.
     *
     * @param name the reader's name.
     * @param sequence the first record that is not completely processed.
     * @param events the number of processed events of that record.
     */
    public record Position(String name, long sequence, int events) {
    }

    /**
     * Opens a reader at its committed position, and registers the name if it is new.
     *
     * @param journal the journal directory.
     * @param name the reader's name: at most 64 letters, digits, dots, dashes and underscores.
     * @param start the first sequence for a new name; 0 or less selects the journal's first record.
     * @return the reader, which the caller must close.
     * @throws EverbookException if the name is already open, the journal does not hold the position, or the record
     *     before the position has changed.
     */
    public static RegisteredReader open(final Path journal, final String name, final long start) {
        final JournalReader reader = JournalReader.open(journal);
        PositionFile position = null;
        try {
            position = PositionFile.open(file(journal, name));
            return new NamedReader(name, reader, position, start);
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(position, reader);
            throw t;
        }
    }

    /**
     * Opens a reader for an application that tracks its own progress and uses the position only to hold back retention.
     * If the journal no longer holds the position, it is reset to the journal's first record.
     *
     * @param journal the journal directory.
     * @param name the reader's name: at most 64 letters, digits, dots, dashes and underscores.
     * @return the reader, which the caller must close.
     * @throws EverbookException if the name is already open, or the journal cannot be read.
     */
    public static RegisteredReader openKeeping(final Path journal, final String name) {
        try {
            return open(journal, name, 0);
        } catch (final JournalException e) {
            throw e;
        } catch (final EverbookException e) {
            if (!remove(journal, name)) {
                throw e;
            }
            return open(journal, name, 0);
        }
    }

    /**
     * Lists the positions of all registered readers, whether they are open or not.
     *
     * @param journal the journal directory.
     * @return the positions sorted by name, without readers that have no position yet.
     */
    public static List<Position> positions(final Path journal) {
        final Path directory = journal.resolve(DIRECTORY);
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                .sorted()
                .flatMap(RegisteredReaders::position)
                .toList();
        } catch (final IOException e) {
            throw new EverbookException("cannot list " + directory + ": " + e, e);
        }
    }

    /**
     * Unregisters a reader, so that retention no longer keeps records for it.
     *
     * @param journal the journal directory.
     * @param name the reader's name.
     * @return whether the reader was registered.
     * @throws EverbookException if the reader is open.
     */
    public static boolean remove(final Path journal, final String name) {
        final Path file = file(journal, name);
        if (!Files.exists(file)) {
            return false;
        }
        final PositionFile held = PositionFile.open(file);
        try {
            return Files.deleteIfExists(file);
        } catch (final IOException e) {
            throw new EverbookException("cannot delete " + file + ": " + e, e);
        } finally {
            held.close();
        }
    }

    private static Stream<Position> position(final Path file) {
        final String fileName = file.getFileName().toString();
        final String name = fileName.substring(0, fileName.length() - SUFFIX.length());
        try (PositionFile position = PositionFile.read(file)) {
            return position.isPresent()
                ? Stream.of(new Position(name, position.sequence(), position.events()))
                : Stream.empty();
        }
    }

    private static Path file(final Path journal, final String name) {
        requireName(name);
        return journal.resolve(DIRECTORY).resolve(name + SUFFIX);
    }

    /**
     * Throws unless a reader can have the name.
     *
     * @param name the name.
     * @hidden
     */
    @Internal
    public static void requireName(final String name) {
        if (!NAME.matcher(name).matches()) {
            throw new EverbookException("invalid reader name \"" + name + "\": use at most 64 letters, digits, dots,"
                + " dashes and underscores");
        }
    }
}
