package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.embedded.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** A snapshot file, stored in parts. The file's own hash separates different files of the same state. */
record StoredSnapshot(long sequence, long checksum, long fileHash, int parts) {
    static final String FOLDER = "snapshots";
    static final String STARTS = "starts";
    static final String ID = Point.POSITION + "-\\p{XDigit}{16}-\\d{6}";

    static StoredSnapshot parse(final List<String> fields) {
        return new StoredSnapshot(Long.parseLong(fields.get(0)), Long.parseUnsignedLong(fields.get(1), 16),
            Long.parseUnsignedLong(fields.get(2), 16), Integer.parseInt(fields.get(3)));
    }

    private String id() {
        return String.format(Locale.ROOT, "%019d-%016x-%016x-%06d", sequence, checksum, fileHash, parts);
    }

    String partName(final int part) {
        return String.format(Locale.ROOT, "%s/%s-%06d.gz", FOLDER, id(), part);
    }

    List<String> partNames() {
        return IntStream.range(0, parts).mapToObj(this::partName).toList();
    }

    String startName() {
        return STARTS + '/' + id() + ".gz";
    }

    /** States that the records before this snapshot are absent on purpose. */
    void declareStart(final ObjectStore store) {
        store.create(startName(), Gzip.compress(new byte[0]));
    }

    /** Downloads and verifies the file, and returns its path. */
    Path download(final ObjectStore store, final Path directory) throws IOException {
        final Path draft = directory.resolve(id() + SnapshotFile.UNFINISHED);
        try {
            try (OutputStream out = Files.newOutputStream(draft); ReadAhead<String> objects =
                new ReadAhead<>(partNames(), any -> true, name -> Gzip.read(store, name, 1, sequence))) {
                for (int part = 0; part < parts; part++) {
                    out.write(objects.next());
                }
            }
            if (!isIn(draft)) {
                throw new DamagedBackupException(1, sequence, "the snapshot " + FOLDER + '/' + id() + " is damaged");
            }
            return SnapshotFile.adopt(draft).path();
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private boolean isIn(final Path file) {
        try {
            return SnapshotFile.load(file).chain() == checksum;
        } catch (final EverbookException damaged) {
            return false;
        }
    }
}
