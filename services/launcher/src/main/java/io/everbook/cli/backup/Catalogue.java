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

    private static final String PLAIN = "1";
    private static final String ENCRYPTED = "2";
    private static final Pattern HEADER_TEXT = Pattern.compile(
        "(?s)format=(\\d+)\\R(?:exchange=(\\p{XDigit}{16})\\R)?(?:key=(\\p{XDigit}{16})\\R)?.*");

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

    /** Whether an object is the header or a vote on it. These are the first objects of a target. */
    static boolean isHeader(final String name) {
        return name.equals(HEADER) || name.startsWith(Votes.prefix(HEADER));
    }

    /** Returns the id of the exchange to which a target belongs, or 0 if it is not in use. Also checks the key. */
    static long exchangeOf(final ObjectStore store) {
        return Objects.requireNonNullElse(store.read(HEADER, header -> parseHeader(store, header)), 0L);
    }

    private static long parseHeader(final ObjectStore store, final byte[] header) {
        final Matcher text = HEADER_TEXT.matcher(new String(header, UTF_8));
        if (text.matches() && !List.of(PLAIN, ENCRYPTED).contains(text.group(1))) {
            throw new EverbookException("the backup in " + store + " has format " + text.group(1)
                + ", but this build knows only formats 1 and 2; use the release that wrote it");
        }
        if (!text.matches() || text.group(2) == null || text.group(1).equals(ENCRYPTED) == (text.group(3) == null)) {
            throw new EverbookException("the object " + HEADER + " in " + store + " is damaged; delete it");
        }
        if (!Objects.equals(text.group(3), store.keyId())) {
            throw keyMismatch(store, text.group(3));
        }
        return Long.parseUnsignedLong(text.group(2), 16);
    }

    private static ForeignTargetException keyMismatch(final ObjectStore store, final String needed) {
        if (store.keyId() == null) {
            return missingKey(store);
        }
        return new ForeignTargetException("the backup in " + store + (needed == null
            ? " is not encrypted; leave out --encryption-key, or begin an encrypted backup in an empty target"
            : " is encrypted with another key: it needs the key with the fingerprint " + needed
                + ", but that of --encryption-key is " + store.keyId()));
    }

    static ForeignTargetException missingKey(final ObjectStore store) {
        return new ForeignTargetException(
            "the backup in " + store + " is encrypted; specify its key with --encryption-key FILE");
    }

    /** Assigns a target to an exchange and a key, and returns the id of the exchange that did so first. */
    static long claim(final ObjectStore store, final long exchange) {
        final String key = store.keyId();
        Votes.create(store, HEADER, String.format(Locale.ROOT, "format=%s\nexchange=%016x\n%s",
            key == null ? PLAIN : ENCRYPTED, exchange, key == null ? "" : "key=" + key + '\n'));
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
