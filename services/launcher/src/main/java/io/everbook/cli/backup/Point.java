package io.everbook.cli.backup;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.Epoch;
import io.everbook.api.JournalRecord;
import io.everbook.embedded.EngineFile;
import io.everbook.site.KnownSites;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Identifies a record, and by its chained checksum the whole history up to it. Its object holds the settings. */
record Point(long sequence, long checksum, int generation, long timeNs) implements Comparable<Point> {
    static final String FOLDER = "points";
    /** A sequence and a checksum in a name. */
    static final String POSITION = "0\\d{18}-\\p{XDigit}{16}";
    static final String ID = POSITION + "-\\d{5}-[0-7]\\p{XDigit}{15}";
    /** The only files that a backup copies from the exchange's directory. None holds a secret. */
    static final List<String> FILES =
        List.of(EngineFile.NAME, "engine.policies", "history", "generation", "quarantine", KnownSites.FILE);
    static final String CYCLE = "journal.cycle";

    /** Increases along a history. It does not rank branches. */
    private static final Comparator<Point> ORDER = Comparator.<Point>comparingInt(it -> it.generation / Epoch.SITES)
        .thenComparingLong(Point::timeNs).thenComparingLong(Point::sequence).thenComparingLong(Point::checksum);

    static Point of(final JournalRecord record) {
        return new Point(record.sequence(), record.checksum(), Epoch.generation(record.epoch()), record.timeNs());
    }

    static Point parse(final List<String> fields) {
        return new Point(Long.parseLong(fields.get(0)), Long.parseUnsignedLong(fields.get(1), 16),
            Integer.parseInt(fields.get(2)), Long.parseLong(fields.get(3), 16));
    }

    String id() {
        return String.format(Locale.ROOT, "%019d-%016x-%05d-%016x", sequence, checksum, generation, timeNs);
    }

    String name() {
        return FOLDER + '/' + id() + ".gz";
    }

    void write(final ObjectStore store, final Map<String, String> settings) {
        final JsonObject json = new JsonObject();
        settings.forEach(json::addProperty);
        store.create(name(), Gzip.compress(json.toString().getBytes(UTF_8)));
    }

    Map<String, String> settings(final ObjectStore store) {
        final String text = new String(Gzip.read(store, name(), sequence, sequence), UTF_8);
        try {
            return JsonParser.parseString(text).getAsJsonObject().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().getAsString()));
        } catch (final RuntimeException ex) {
            throw new DamagedBackupException(sequence, sequence, name() + " is not a JSON object of strings");
        }
    }

    @Override
    public int compareTo(final Point other) {
        return ORDER.compare(this, other);
    }
}
