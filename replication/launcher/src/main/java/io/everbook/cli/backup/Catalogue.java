package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.everbook.api.EverbookException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The objects of a target at one time. Their names describe them, so there is no index that would have to change. */
final class Catalogue {
    static final String HEADER = "everbook-backup";

    private static final String FORMAT = "1";
    private static final Pattern HEADER_TEXT =
        Pattern.compile("(?s)format=(\\d+)\\R(?:exchange=(\\p{XDigit}{16})\\R)?.*");

    final ObjectStore store;
    /** The newest comes first. The other lists are in the order of their first sequences. */
    final List<Point> points;
    final List<StoredSnapshot> starts;
    final List<Segment> segments;
    /** Includes those whose upload was interrupted. */
    final List<StoredSnapshot> snapshots;
    final Set<String> snapshotParts;

    /** Lists in the opposite order to that of writing, so a concurrent writer cannot make an object seem lost. */
    Catalogue(final ObjectStore store) {
        this.store = store;
        points = parse(store.list(Point.FOLDER), Point.ID, Point::parse).sorted(Comparator.reverseOrder()).toList();
        segments = parse(store.list(Segment.FOLDER), Segment.ID, Segment::parse)
            .filter(segment -> segment.first() > 0 && segment.first() <= segment.last()).toList();
        starts = parse(store.list(StoredSnapshot.STARTS), StoredSnapshot.ID, StoredSnapshot::parse).toList();
        final List<String> parts = store.list(StoredSnapshot.FOLDER);
        snapshotParts = Set.copyOf(parts);
        snapshots = parse(parts, StoredSnapshot.ID + "-\\d{6}", StoredSnapshot::parse).distinct().toList();
    }

    private static <T> Stream<T> parse(
        final List<String> names, final String id, final Function<List<String>, T> parser) {
        return names.stream().sorted().map(Pattern.compile("\\w+/(" + id + ")\\.gz")::matcher).filter(Matcher::matches)
            .map(name -> parser.apply(List.of(name.group(1).split("-"))));
    }

    /** Returns the id of the exchange to which a target belongs, or 0 if the target is not in use. */
    static long exchangeOf(final ObjectStore store) {
        final byte[] header = store.read(HEADER);
        if (header == null) {
            return 0;
        }
        final Matcher text = HEADER_TEXT.matcher(new String(header, UTF_8));
        if (text.matches() && !text.group(1).equals(FORMAT)) {
            throw new EverbookException("the backup in " + store + " has format " + text.group(1)
                + ", but this build knows only format " + FORMAT + "; use the release that wrote it");
        }
        if (!text.matches() || text.group(2) == null) {
            throw new EverbookException("the object " + HEADER + " in " + store + " is damaged; delete it");
        }
        return Long.parseUnsignedLong(text.group(2), 16);
    }

    /** Assigns a target to an exchange, and returns the id of the exchange that did so first. */
    static long claim(final ObjectStore store, final long exchange) {
        final String text = String.format(Locale.ROOT, "format=%s\nexchange=%016x\n", FORMAT, exchange);
        store.create(HEADER, text.getBytes(UTF_8));
        return exchangeOf(store);
    }

    boolean isComplete(final StoredSnapshot snapshot) {
        return IntStream.range(0, snapshot.parts()).mapToObj(snapshot::partName).allMatch(snapshotParts::contains);
    }

    /** Returns the settings of the newest undamaged point that meets a condition. */
    Optional<Map<String, String>> settings(final Predicate<Point> condition) {
        return points.stream().filter(condition).map(this::settingsOrNull).filter(Objects::nonNull).findFirst();
    }

    private Map<String, String> settingsOrNull(final Point point) {
        try {
            return point.settings(store);
        } catch (final DamagedBackupException damaged) {
            return null;
        }
    }
}
