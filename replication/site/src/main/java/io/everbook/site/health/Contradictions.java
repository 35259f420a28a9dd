package io.everbook.site.health;

import io.everbook.site.state.Roster;

import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks which sites agree and which disagree with this site's checksums.
 *
 * <p>A checksum covers the whole history before it. A site that agreed at or after the first disputed sequence
 * therefore counts as agreeing, even if it sends no further reports. A site that disagreed counts as disagreeing until
 * it agrees at a later sequence, for example after it has been reseeded. Not thread safe.
 */
final class Contradictions {
    private final Map<Integer, LatestReport> words = new TreeMap<>();
    private final String what;
    private final ChainHistory own;
    private final Roster roster;
    private boolean reported = true;

    /**
     * Creates a tracker without reports.
     *
     * @param what the name of the value, for messages.
     * @param size how many of this site's own values are kept, a power of two.
     * @param roster of the generation.
     */
    Contradictions(final String what, final int size, final Roster roster) {
        this.what = what;
        this.roster = roster;
        own = new ChainHistory(size);
        roster.peers().forEach(member -> words.put(member.id(), new LatestReport()));
    }

    /** Keeps this site's own value at a sequence. */
    void hold(final long sequence, final long value) {
        own.put(sequence, value);
    }

    /** Stores this site's value, and evaluates reports that arrived before it. */
    void holdLate(final long sequence, final long value, final long timeNs) {
        hold(sequence, value);
        words.forEach((member, word) -> {
            if (word.earlySequence == sequence) {
                onReport(member, sequence, word.earlyValue, timeNs);
            }
        });
    }

    /** Whether that is another member of the cluster. */
    boolean knows(final int member) {
        return words.containsKey(member);
    }

    /** Records another site's value. It has no effect until this site has its own value for that sequence. */
    void onReport(final int member, final long sequence, final long value, final long timeNs) {
        final LatestReport word = words.get(member);
        if (!own.holds(sequence)) {
            word.early(sequence, value);
            return;
        }
        if (!own.contradicts(sequence, value)) {
            word.agreed(sequence);
        } else if (!word.differs()) {
            word.contradicted(sequence, own.valueAt(sequence), value, timeNs);
            reported = false;
        }
    }

    /** How many sites contradict this one. */
    long count() {
        return words.values().stream().filter(LatestReport::differs).count();
    }

    /** The number of sites that agree with this site at the disputed sequence, including itself. */
    long holding() {
        final long first = firstContradicted();
        return 1 + words.values().stream().filter(word -> !word.differs() && word.agreedSequence >= first).count();
    }

    /** Whether every site has either agreed or disagreed. */
    boolean allHaveSpoken() {
        return count() + holding() == 1 + words.size();
    }

    /** The log time of the oldest unresolved mismatch, in nanoseconds. */
    long contradictedNs() {
        return words.values().stream().filter(LatestReport::differs).mapToLong(word -> word.sinceNs)
            .min().orElseThrow();
    }

    /** The last sequence that another site agreed on; 0: none. */
    long agreedSequence() {
        return words.values().stream().mapToLong(word -> word.agreedSequence).max().orElse(0);
    }

    /** True once after each new contradiction. */
    boolean takeUnreported() {
        final boolean isNews = !reported;
        reported = true;
        return isNews;
    }

    /** Describes the unresolved mismatches. */
    String inWords() {
        final StringBuilder text = new StringBuilder();
        words.forEach((member, word) -> {
            if (word.differs()) {
                text.append(text.isEmpty() ? "compared with " : "; compared with ")
                    .append(roster.name(member))
                    .append(", at sequence ").append(word.differsAt).append(" this site's ").append(what)
                    .append(" is 0x").append(Long.toHexString(word.ownValue))
                    .append(" and the peer's is 0x").append(Long.toHexString(word.otherValue));
            }
        });
        return text.toString();
    }

    private long firstContradicted() {
        return words.values().stream().filter(LatestReport::differs).mapToLong(word -> word.differsAt).min().orElse(0);
    }

    /** The latest report of one site. */
    private static final class LatestReport {
        private long earlySequence;
        private long earlyValue;
        private long agreedSequence;
        private long differsAt;
        private long ownValue;
        private long otherValue;
        private long sinceNs;

        boolean differs() {
            return differsAt > 0;
        }

        void early(final long sequence, final long value) {
            earlySequence = sequence;
            earlyValue = value;
        }

        void agreed(final long sequence) {
            agreedSequence = Math.max(agreedSequence, sequence);
            if (sequence >= differsAt) {
                differsAt = 0;
            }
        }

        void contradicted(final long sequence, final long ownOne, final long otherOne, final long timeNs) {
            differsAt = sequence;
            ownValue = ownOne;
            otherValue = otherOne;
            sinceNs = timeNs;
        }
    }
}
