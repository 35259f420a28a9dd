package io.everbook.testkit.measure;

/**
 * An interval of {@link System#nanoTime()}.
 *
 * @param fromNs the start.
 * @param toNs the end, which is not before the start.
 */
public record TimeSpan(long fromNs, long toNs) {
    /** {@return the length in nanoseconds} */
    public long lengthNs() {
        return toNs - fromNs;
    }

    /** {@return the length of the overlap with another interval in nanoseconds, or 0 if there is none} */
    public long sharedNs(final TimeSpan other) {
        return Math.max(0, Math.min(toNs, other.toNs) - Math.max(fromNs, other.fromNs));
    }
}
