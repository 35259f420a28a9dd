package io.everbook.gateway.state;

import io.everbook.api.EverbookException;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The participants that a gateway serves, as ranges of ids. Immutable. */
public final class ParticipantGroup {
    /** The group of a gateway that serves everybody. */
    public static final ParticipantGroup ALL = new ParticipantGroup(new TreeMap<>(Map.of(1, Integer.MAX_VALUE)));

    private static final Pattern RANGE = Pattern.compile("(\\d{1,10})(-(\\d{1,10})?)?");

    /** The last id of each range by its first. No two ranges overlap or touch. */
    private final NavigableMap<Integer, Integer> ranges;

    private ParticipantGroup(final NavigableMap<Integer, Integer> ranges) {
        this.ranges = ranges;
    }

    /** Parses a list such as {@code 7, 100-199, 5000-}. */
    public static ParticipantGroup parse(final String text) {
        final NavigableMap<Integer, Integer> given = new TreeMap<>();
        for (final String item : text.replaceAll("\\h*[-\\u2013]\\h*(?=\\d|[,;]|$)", "-").split("[,;\\h]+")) {
            final Matcher range = RANGE.matcher(item);
            if (range.matches()) {
                final long first = Long.parseLong(range.group(1));
                final long last = range.group(2) == null ? first
                    : range.group(3) == null ? Integer.MAX_VALUE : Long.parseLong(range.group(3));
                require(first >= 1 && first <= last && last <= Integer.MAX_VALUE, text);
                given.merge((int) first, (int) last, Math::max);
            } else {
                require(item.isEmpty(), text);
            }
        }
        require(!given.isEmpty(), text);
        final NavigableMap<Integer, Integer> joined = new TreeMap<>();
        given.forEach((first, last) -> joined.merge(
            !joined.isEmpty() && joined.lastEntry().getValue() >= first - 1 ? joined.lastKey() : first, last,
            Math::max));
        return new ParticipantGroup(joined);
    }

    private static void require(final boolean holds, final String text) {
        if (!holds) {
            throw new EverbookException("gateway.participants=" + text + " is not a list of participant ids and"
                + " ascending ranges, such as 7,100-199,5000-");
        }
    }

    public boolean isAll() {
        return covers(ALL);
    }

    public boolean contains(final int participant) {
        return covers(participant, participant);
    }

    /** Returns whether this group has every participant of another. */
    public boolean covers(final ParticipantGroup other) {
        return other.ranges.entrySet().stream().allMatch(range -> covers(range.getKey(), range.getValue()));
    }

    private boolean covers(final int first, final int last) {
        final Map.Entry<Integer, Integer> range = ranges.floorEntry(first);
        return range != null && range.getValue() >= last;
    }

    @Override
    public String toString() {
        return ranges.entrySet().stream().map(range -> range.getKey() + "-" + range.getValue())
            .collect(Collectors.joining(","));
    }
}
