package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.SnapshotFile;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.site.access.SavedText;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SyncedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The directory that is backed up. It registers no reader and keeps no file open between calls, so a stalled upload
 * cannot keep retention from freeing disk space.
 */
final class Source {
    private static final Pattern EXCHANGE = Pattern.compile("exchange=(\\p{XDigit}{1,16})\\R");

    private final Path directory;

    /** Records and the settings that they need. */
    record Batch(Segment segment, byte[] records, Map<String, String> settings) {
    }

    /** The first sequence whose predecessor's checksum is known, and the last record. */
    record Extent(long first, Point end) {
    }

    Source(final Path directory) {
        this.directory = directory;
    }

    private JournalReader open() {
        if (!Generation.superseded(directory).isEmpty()) {
            throw new EverbookException("the site in " + directory + " is superseded, so its last records are not part"
                + " of the exchange's history; seed it again, or back up another site");
        }
        return JournalReader.open(directory.resolve("journal"));
    }

    Extent extent() {
        try (JournalReader reader = open()) {
            final long first = reader.nextSequence() + (reader.nextSequence() > 1 && reader.chain() == 0 ? 1 : 0);
            if (reader.lastSequence() < first) {
                throw new EverbookException("the journal in " + directory + " has no records yet");
            }
            reader.seek(reader.lastSequence());
            return new Extent(first, Point.of(reader.next()));
        }
    }

    /** Returns the checksum of the exchange's first record, or 0 if it is no longer known. */
    long exchange() {
        final Matcher stored = EXCHANGE.matcher(SyncedFile.read(directory.resolve("history")));
        final long id = stored.lookingAt() ? Long.parseUnsignedLong(stored.group(1), 16) : 0;
        try (JournalReader reader = open()) {
            return id == 0 && reader.firstSequence() == 1 ? reader.next().checksum() : id;
        }
    }

    /** Returns the items whose record is in the journal or directly precedes it. */
    <T> List<T> matching(final List<T> items, final Function<T, Long> sequence, final Function<T, Long> checksum) {
        try (JournalReader reader = open()) {
            final long first = reader.firstSequence();
            final long last = reader.lastSequence();
            return items.stream().filter(item -> {
                final long at = sequence.apply(item);
                if (at < first - 1 || at > last) {
                    return false;
                }
                reader.seek(at + 1);
                return reader.chain() == checksum.apply(item);
            }).toList();
        }
    }

    boolean holds(final long sequence, final long checksum) {
        return !matching(List.of(sequence), same -> same, any -> checksum).isEmpty();
    }

    /** Reads records until the last is reached or the size is exceeded. */
    Batch read(final long first, final long last, final int maxBytes) {
        try (JournalReader reader = open()) {
            reader.seek(first);
            final long before = reader.chain();
            final RecordView record = new RecordView();
            final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
            int length = 0;
            while (reader.nextSequence() <= last && length < maxBytes) {
                if (!reader.next(record)) {
                    throw new EverbookException("the journal in " + directory + " no longer reaches sequence " + last);
                }
                bytes.putBytes(length, record.buffer(), record.offset(), record.length());
                length += record.length();
            }
            return new Batch(new Segment(first, before, Point.of(record)), Arrays.copyOf(bytes.byteArray(), length),
                settings(reader));
        }
    }

    private Map<String, String> settings(final JournalReader reader) {
        final Map<String, String> settings = new TreeMap<>(Map.of(Point.CYCLE, reader.cycle().name()));
        Point.FILES.stream().filter(name -> Files.exists(directory.resolve(name)))
            .forEach(name -> settings.put(name, SavedText.read("the file", directory.resolve(name))));
        if (!settings.containsKey(EngineFile.NAME)) {
            throw new EverbookException(directory.resolve(EngineFile.NAME) + " is missing; start the site once with"
                + " this release, or copy the file from another site");
        }
        return settings;
    }

    /** Returns the snapshot files up to a sequence, newest first. */
    List<Path> snapshots(final long last) {
        return SnapshotFile.list(directory.resolve("snapshots")).stream()
            .filter(file -> SnapshotFile.sequenceOf(file) <= last).toList();
    }

    /** Verifies a snapshot file and describes it. */
    StoredSnapshot describe(final Path file, final int partBytes) {
        final SnapshotFile snapshot = SnapshotFile.load(file);
        if (!holds(snapshot.sequence(), snapshot.chain())) {
            throw new EverbookException("the journal does not continue the snapshot " + file);
        }
        final long size = file.toFile().length();
        final long hash =
            new UnsafeBuffer(read(file, size - Long.BYTES, Long.BYTES)).getLong(0, ByteOrder.LITTLE_ENDIAN);
        return new StoredSnapshot(snapshot.sequence(), snapshot.chain(), hash, (int) ((size - 1) / partBytes + 1));
    }

    static byte[] read(final Path file, final long offset, final int maxBytes) {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(offset);
            return in.readNBytes(maxBytes);
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + file + ": " + ex, ex);
        }
    }
}
