package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the files of an archive in the order of their records, a line each, in a file that is replaced as a whole:
 * <pre>
 * first,last,before,chain,cycle,file
 * 1,86400000,0,9f3c…,DAILY,00000000000000000001.gz
 * </pre>
 * {@code before} is the checksum of the record before the first, {@code chain} that of the last, in hexadecimal.
 */
final class ArchiveManifest {
    private static final String FILE_NAME = "manifest.csv";
    private static final String TITLE = "first,last,before,chain,cycle,file";

    private final Path directory;
    private final List<Part> parts;

    private ArchiveManifest(final Path directory, final List<Part> parts) {
        this.directory = directory;
        this.parts = parts;
    }

    /**
     * A file of an archive.
     *
     * @param first sequence of its first record.
     * @param last sequence of its last.
     * @param before checksum of the record before the first.
     * @param chain checksum of the last.
     * @param cycle of the journal that it comes from.
     */
    record Part(long first, long last, long before, long chain, JournalCycle cycle, String file) {
        private static Part parse(final String line) {
            final String[] fields = line.trim().split(",");
            return new Part(Long.parseLong(fields[0]), Long.parseLong(fields[1]), Long.parseUnsignedLong(fields[2], 16),
                Long.parseUnsignedLong(fields[3], 16), JournalCycle.valueOf(fields[4]), fields[5]);
        }

        private String render() {
            return first + "," + last + "," + Long.toHexString(before) + "," + Long.toHexString(chain) + "," + cycle
                + "," + file;
        }
    }

    static boolean isIn(final Path directory) {
        return Files.exists(directory.resolve(FILE_NAME));
    }

    static ArchiveManifest read(final Path directory) {
        final Path file = directory.resolve(FILE_NAME);
        try {
            final List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            return new ArchiveManifest(directory, new ArrayList<>(
                lines.stream().skip(1).filter(line -> !line.isBlank()).map(Part::parse).toList()));
        } catch (final IOException | RuntimeException e) {
            throw new EverbookException("cannot read the archive's " + file + ": " + e, e);
        }
    }

    List<Part> parts() {
        return parts;
    }

    /** The last record that is archived; 0: none is. */
    long lastSequence() {
        return parts.isEmpty() ? 0 : parts.get(parts.size() - 1).last();
    }

    void add(final Part part) throws IOException {
        parts.add(part);
        final Path unfinished = directory.resolve(FILE_NAME + ".unfinished");
        Files.write(unfinished, (Iterable<String>) Stream.concat(Stream.of(TITLE),
            parts.stream().map(Part::render))::iterator);
        AtomicFiles.commit(unfinished, directory.resolve(FILE_NAME), FileSyncer::forcePath);
    }
}
