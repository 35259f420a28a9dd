package io.everbook.cli.backup;

import io.everbook.logging.Log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A folder of numbered objects that list points. The numbers order the objects without a clock. */
record PointLog(ObjectStore store, String folder) {
    private static final Log LOGGER = Log.of(PointLog.class);

    /** Each entry is the record that a writer had just stored when its branch may have been new to the others. */
    static PointLog heads(final ObjectStore store) {
        return new PointLog(store, "heads");
    }

    /** Each entry lists the ends of the branches that an operator has dismissed. */
    static PointLog choices(final ObjectStore store) {
        return new PointLog(store, "choices");
    }

    /** Returns the names of the entries, oldest first. */
    List<String> names() {
        return store.list(folder).stream().filter(name -> name.matches(folder + "/\\d{10}")).sorted().toList();
    }

    /** Returns the number of the newest entry, or 0. */
    long lastNumber() {
        final List<String> names = names();
        return names.isEmpty() ? 0 : Long.parseLong(names.get(names.size() - 1).substring(folder.length() + 1));
    }

    /** Returns the points of an entry without its damaged lines, or null if the entry does not exist. */
    List<Point> read(final long number) {
        try {
            return store.read(name(number), text -> new String(text, UTF_8).lines()
                .filter(line -> line.matches(Point.ID)).map(line -> Point.parse(List.of(line.split("-")))).toList());
        } catch (final EncryptedStore.NotAuthenticException ex) {
            LOGGER.warn(ex.getMessage() + "; it is ignored");
            return List.of();
        }
    }

    List<Point> newest() {
        final long number = lastNumber();
        final List<Point> points = number == 0 ? null : read(number);
        return points == null ? List.of() : points;
    }

    /** Adds an entry, and returns its number. */
    long append(final List<Point> points) {
        long number = lastNumber();
        final String text = points.stream().map(each -> each.id() + '\n').collect(Collectors.joining());
        do {
            number++;
        } while (!Votes.create(store, name(number), text));
        return number;
    }

    private String name(final long number) {
        return String.format(Locale.ROOT, "%s/%010d", folder, number);
    }
}
