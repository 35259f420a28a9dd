package io.everbook.testkit.measure;

/**
 * An interval of {@link System#nanoTime()}.
 *
 * @param fromNs the start.
 * @param toNs the end, which is not before the start.
 */
public record TimeSpan(long fromNs, long toNs) {
    /**
     * How long it is.
     *
     * @return nanoseconds.
     */
    public long lengthNs() {
        return toNs - fromNs;
    }

    /**
     * How much of it another shares.
     *
     * @param other time.
     * @return nanoseconds, 0 if they don't meet.
     */
    public long sharedNs(final TimeSpan other) {
        return Math.max(0, Math.min(toNs, other.toNs) - Math.max(fromNs, other.fromNs));
    }
}
