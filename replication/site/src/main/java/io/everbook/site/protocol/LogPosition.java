package io.everbook.site.protocol;

/**
 * A place in the log of one generation. The position alone does not identify it, because a log may end with entries
 * that were never committed, and a later term puts other entries at their positions.
 *
 * @param term     the term of the entry that ends there. It is 0 if that is unknown, as with an older build.
 * @param position the number of bytes before it.
 */
public record LogPosition(long term, long position) {
    /** The start of every log. */
    public static final LogPosition START = new LogPosition(0, 0);
    /** An upper bound for the end of a log that may be growing. */
    public static final LogPosition UNBOUNDED = new LogPosition(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Whether a log that ends here can hold a committed entry. */
    boolean reaches(final LogPosition committed) {
        return position >= committed.position && !isOfEarlierTerm(committed);
    }

    /** The later of two committed places. If its term is unknown, that of the earlier one is a lower bound. */
    LogPosition later(final LogPosition other) {
        if (other.position < position) {
            return other.later(this);
        }
        return other.term == 0 ? new LogPosition(term, other.position) : other;
    }

    private boolean isOfEarlierTerm(final LogPosition other) {
        return term < other.term;
    }
}
