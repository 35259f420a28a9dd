package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.everbook.api.EverbookException;
import io.everbook.client.history.Lineage;
import io.everbook.site.protocol.History;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    private final Map<Long, List<Segment>> byChecksum;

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
        byChecksum = segments.stream().collect(Collectors.groupingBy(each -> each.end().checksum()));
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

    List<Segment> endingAt(final long sequence, final long checksum) {
        return byChecksum.getOrDefault(checksum, List.of()).stream().filter(each -> each.last() == sequence).toList();
    }

    /** Returns the settings of the first of the points that is not damaged. */
    Optional<Map<String, String>> settings(final Stream<Point> candidates) {
        return candidates.map(this::settingsOrNull).filter(Objects::nonNull).findFirst();
    }

    /** Returns the ancestry of a point's generation, or null if the target does not hold it. */
    Lineage lineage(final Point point) {
        final int generation = point.generation();
        if (generation == 0) {
            return Lineage.FIRST;
        }
        final Lineage stored =
            settings(Stream.iterate(point, each -> each != null && each.generation() == generation, this::previous))
                .map(this::historyOrNull).map(History::lineage).orElse(null);
        // The site may have been in a later generation when the record was copied.
        return stored == null || stored.kept(generation) == null ? null
            : new Lineage(0, stored.links().subList(0, stored.links().indexOf(stored.kept(generation)) + 1));
    }

    private Point previous(final Point point) {
        return endingAt(point.sequence(), point.checksum()).stream()
            .flatMap(each -> endingAt(each.first() - 1, each.before()).stream()).map(Segment::end)
            .findFirst().orElse(null);
    }

    private History historyOrNull(final Map<String, String> settings) {
        try {
            return History.read(name -> settings.getOrDefault(name, ""), store.toString());
        } catch (final EverbookException damaged) {
            return null;
        }
    }

    private Map<String, String> settingsOrNull(final Point point) {
        try {
            return point.settings(store);
        } catch (final DamagedBackupException damaged) {
            return null;
        }
    }
}
