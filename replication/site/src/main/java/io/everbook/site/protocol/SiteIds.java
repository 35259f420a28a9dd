package io.everbook.site.protocol;

import io.everbook.api.Epoch;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A list of sites without their addresses.
 *
 * @param hasSelf whether it lists this site by both id and name.
 */
public record SiteIds(Version version, List<Integer> ids, boolean hasSelf) {
    /**
     * Identifies a list. Two operators can issue different lists under one number.
     *
     * @param hash of the content; 0 for the configured list, and where an older build has sent none.
     */
    public record Version(int number, int hash) {
        /** Whether both may mean the same list. */
        public boolean matches(final Version other) {
            return number == other.number && (hash == other.hash || hash == 0 || other.hash == 0);
        }
    }

    /** The bit of a site in a set of sites, or 0 for an id that is too high to have one. */
    public static int bit(final int id) {
        return id >= 0 && id < Epoch.SITES ? 1 << id : 0;
    }

    public static int bits(final List<Integer> ids) {
        return ids.stream().mapToInt(SiteIds::bit).reduce(0, (a, b) -> a | b);
    }

    /** The sites of a set, in ascending order. */
    public static List<Integer> of(final int bits) {
        return IntStream.range(0, Epoch.SITES).filter(id -> (bits & bit(id)) != 0).boxed().toList();
    }

    /** A list that lacks a member raced with a change of members, and loses whatever its number is. */
    boolean isBetterThan(final SiteIds other, final List<Integer> members) {
        return Comparator.<SiteIds, Boolean>comparing(list -> list.ids.containsAll(members))
            .thenComparingInt(list -> list.version.number).thenComparingInt(list -> list.version.hash)
            .compare(this, other) > 0;
    }
}
