package io.everbook.client.history;

import io.everbook.api.Epoch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The ancestry of one generation of an exchange. This class is immutable.
 *
 * <p>The last link is the generation itself. The parent of a link is the nearest link before it that is not abandoned.
 * An abandoned link is a generation that this history has replaced without keeping any of its records.
 *
 * @param exchangeId the checksum of the exchange's first record, or 0 if it is not known.
 * @param links the newest {@value #MAX_LINKS} generations at most, in ascending order of their numbers.
 */
public record Lineage(long exchangeId, List<Link> links) {
    /** How many generations a lineage remembers. They have to fit into one beacon. */
    public static final int MAX_LINKS = 12;
    /** The first generation of an exchange that has no record yet. */
    public static final Lineage FIRST = new Lineage(0, List.of(new Link(0, 0, 0, 0, true, false)));

    /**
     * The start of one generation.
     *
     * @param sequence the last record that it kept of its parent.
     * @param checksum the chained checksum of that record.
     * @param promotedNs the time of the promotion, or 0 for a planned migration or if an older build relayed the link.
     *     It distinguishes two generations that one site started from the same backup.
     */
    public record Link(
        int generation, long sequence, long checksum, long promotedNs, boolean isPlanned, boolean isAbandoned) {

        /** Whether both describe the same generation. */
        public boolean isSame(final Link other) {
            return generation == other.generation && sequence == other.sequence && checksum == other.checksum
                && (promotedNs == other.promotedNs || promotedNs == 0 || other.promotedNs == 0);
        }

        private Link abandoned() {
            return new Link(generation, sequence, checksum, promotedNs, isPlanned, true);
        }
    }

    /** How one lineage relates to another. */
    public enum Relation {
        /** Both are the same generation. */
        SAME,
        /** The other one has replaced this one. */
        OLDER,
        /** This one has replaced the other. */
        NEWER,
        /** Each began without knowing of the other. */
        FORK,
        /** They belong to different exchanges. */
        FOREIGN
    }

    /** Forgets the oldest links beyond the limit. */
    public Lineage {
        links = List.copyOf(links.subList(Math.max(0, links.size() - MAX_LINKS), links.size()));
    }

    /** The lineage of a generation whose ancestors were not recorded. Only the second generation's are implied. */
    public static Lineage withoutAncestors(final Link link) {
        if (link.generation == 0) {
            return FIRST;
        }
        return link.generation / Epoch.SITES == 1 ? FIRST.extend(link) : new Lineage(0, List.of(link));
    }

    /** The generation itself. */
    public Link head() {
        return links.get(links.size() - 1);
    }

    /** The same lineage with another exchange id. */
    public Lineage withExchangeId(final long id) {
        return id == exchangeId ? this : new Lineage(id, links);
    }

    /** The lineage of a next generation. It abandons those of which it keeps no record. */
    public Lineage extend(final Link next) {
        return extend(next, List.of());
    }

    /** Returns the lineage of a next generation that also replaces the generations of other branches. */
    public Lineage extend(final Link next, final List<Link> replaced) {
        final List<Link> all = new ArrayList<>();
        for (final Link link : links) {
            all.add(link.generation > 0 && link.sequence >= next.sequence ? link.abandoned() : link);
        }
        for (final Link link : replaced) {
            if (link.generation >= links.get(0).generation && all.stream().noneMatch(link::isSame)) {
                all.add(link.abandoned());
            }
        }
        all.sort(Comparator.comparingInt(Link::generation));
        all.add(next);
        return new Lineage(exchangeId, all);
    }

    /** Compares this lineage with another. A generation from before all that a lineage remembers counts as replaced. */
    public Relation relationTo(final Lineage other) {
        if (exchangeId != other.exchangeId && exchangeId != 0 && other.exchangeId != 0) {
            return Relation.FOREIGN;
        }
        if (head().isSame(other.head())) {
            return Relation.SAME;
        }
        if (other.replaces(head())) {
            return Relation.OLDER;
        }
        return replaces(other.head()) ? Relation.NEWER : Relation.FORK;
    }

    /** The time of the latest promotion that led to this generation. */
    public long lastPromotionNs() {
        return links.stream().mapToLong(Link::promotedNs).max().orElse(0);
    }

    /** Orders the branches of a fork in the same way everywhere: the one with the later promotion comes first. */
    public boolean outranks(final Lineage other) {
        return Comparator.comparingLong(Lineage::lastPromotionNs).thenComparingInt(each -> each.head().generation)
            .thenComparingLong(each -> each.head().checksum).thenComparingLong(Lineage::exchangeId)
            .compare(this, other) > 0;
    }

    /** The generation with that number whose records are part of this history, or null. */
    public Link kept(final int generation) {
        for (final Link link : links) {
            if (link.generation == generation && !link.isAbandoned) {
                return link;
            }
        }
        return null;
    }

    /** Whether records of that generation are part of this history. */
    public boolean keeps(final Link link) {
        final Link own = kept(link.generation);
        return own != null && own.isSame(link);
    }

    /** Whether a generation is older than all that this lineage remembers. */
    public boolean hasForgotten(final int generation) {
        return generation < links.get(0).generation;
    }

    /** The first generation of this history with a higher number, or null if there is none. */
    public Link after(final int generation) {
        for (final Link link : links) {
            if (link.generation > generation && !link.isAbandoned) {
                return link;
            }
        }
        return null;
    }

    /** The newest generation of which both histories keep records, or null if they remember none. */
    public Link commonAncestor(final Lineage other) {
        return links.stream().filter(link -> !link.isAbandoned && other.keeps(link))
            .reduce((older, newer) -> newer).orElse(null);
    }

    private boolean replaces(final Link other) {
        // Two generations with the same count cannot descend from each other, unless a link says so.
        return hasForgotten(other.generation) && other.generation / Epoch.SITES < head().generation / Epoch.SITES
            || links.stream().anyMatch(other::isSame);
    }
}
