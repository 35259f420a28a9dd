package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalFault;
import io.everbook.embedded.JournalVerification;
import io.everbook.files.PrivateDirectories;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalCycle;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.journal.StreamedRecords;
import io.everbook.logging.Log;
import io.everbook.site.Quarantine;
import io.everbook.site.generation.SyncedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.agrona.IoUtil;

/** Turns objects into an exchange's directory, and proves the result by a replay. Use an instance once. */
final class Unpacker {
    private static final Log LOGGER = Log.of(Unpacker.class);

    private final Catalogue catalogue;
    private final Path directory;
    private final Path journal;
    private final Path snapshots;
    private final boolean checksAllSnapshots;
    /** The complete snapshots that the records have not reached yet, oldest first. */
    private final Deque<StoredSnapshot> ahead = new ArrayDeque<>();
    /** The snapshots that belong to the unpacked records, newest first. */
    private final Deque<StoredSnapshot> reached = new ArrayDeque<>();
    private Point end;

    Unpacker(final Catalogue catalogue, final Path directory, final boolean checksAllSnapshots) {
        this.catalogue = catalogue;
        this.directory = directory;
        this.checksAllSnapshots = checksAllSnapshots;
        journal = directory.resolve("journal");
        snapshots = directory.resolve("snapshots");
    }

    /** Without a base snapshot, the pieces begin with the first record. */
    Backup.Unpacked unpack(
        final Map<String, String> settings, final StoredSnapshot base, final List<Timeline.Piece> pieces,
        final long last) {
        if (!contents().isEmpty()) {
            throw new EverbookException(directory + " is not empty; specify a new directory");
        }
        final long baseSequence = base == null ? 0 : base.sequence();
        catalogue.snapshots.stream().filter(each -> each.sequence() > baseSequence && catalogue.isComplete(each))
            .forEach(ahead::add);
        Backup.Unpacked result = null;
        try {
            PrivateDirectories.create(snapshots);
            writeSettings(settings, last);
            final EngineStart start = new EngineStart(EngineFile.read(directory.resolve(EngineFile.NAME)), snapshots);
            if (base != null) {
                base.download(catalogue.store, snapshots);
            }
            writeJournal(JournalCycle.valueOf(settings.get(Point.CYCLE)), pieces, last);
            writeNewestSnapshot();
            result = replay(start, baseSequence);
            return result;
        } catch (final IOException ex) {
            throw new EverbookException("cannot unpack the backup into " + directory + ": " + ex, ex);
        } finally {
            if (result == null) {
                contents().forEach(name -> IoUtil.delete(directory.resolve(name).toFile(), true));
            }
        }
    }

    private List<String> contents() {
        final String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    private void writeSettings(final Map<String, String> settings, final long last) {
        Point.FILES.stream().filter(settings::containsKey)
            .forEach(name -> SyncedFile.write(directory.resolve(name), settings.get(name)));
        Quarantine.load(directory).cut(directory, last);
    }

    private void writeJournal(final JournalCycle cycle, final List<Timeline.Piece> pieces, final long last) {
        final JournalConfig config = JournalConfig.builder().directory(journal).cycle(cycle).conclude();
        try (JournalWriter writer = JournalWriter.open(config)) {
            final Segment first = pieces.get(0).segment();
            if (first.first() > 1) {
                writer.beginAt(first.first(), first.before());
            }
            final StreamedRecords records = new StreamedRecords(writer, catalogue.store.toString());
            Timeline.Piece.readAll(catalogue.store, pieces, record -> {
                if (record.sequence() <= last) {
                    records.onPart(record.buffer(), record.offset(), record.length());
                    onRecord(record, last);
                }
            });
            writer.force();
        }
    }

    private void onRecord(final RecordView record, final long last) {
        while (!ahead.isEmpty() && ahead.peek().sequence() == record.sequence()) {
            final StoredSnapshot snapshot = ahead.poll();
            if (snapshot.checksum() == record.checksum()) {
                reached.push(snapshot);
            }
        }
        if (record.sequence() == last) {
            end = Point.of(record);
        }
    }

    /** The replay compares it with the engine, and it shortens the site's first start. */
    private void writeNewestSnapshot() throws IOException {
        Path newest = null;
        while (!reached.isEmpty() && (newest == null || checksAllSnapshots)) {
            try {
                final Path file = reached.pop().download(catalogue.store, snapshots);
                newest = newest == null ? file : newest;
                if (!file.equals(newest)) {
                    Files.delete(file);
                }
            } catch (final DamagedBackupException ex) {
                if (checksAllSnapshots) {
                    throw ex;
                }
                LOGGER.warn("a damaged snapshot is skipped, because the records replace it; see 'backup verify'");
            }
        }
    }

    private Backup.Unpacked replay(final EngineStart start, final long baseSequence) {
        try (JournalVerification replay = new JournalVerification(journal, start)) {
            final JournalFault fault =
                replay.run(baseSequence + 1, Quarantine.load(directory)::contains, snapshots, sequence -> { });
            if (fault != null) {
                throw new DamagedBackupException(fault.sequence(), end.sequence(), fault.what());
            }
            return new Backup.Unpacked(replay.firstSequence(), end.sequence(), end.checksum(), end.timeNs(),
                end.generation(), replay.engine().fullHash(), replay.records(), replay.engine());
        }
    }
}
