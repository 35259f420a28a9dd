package io.everbook.testkit.measure;

/**
 * A time with its beginning and its end, both of {@link System#nanoTime()}.
 *
 * @param fromNs its beginning.
 * @param toNs   its end, not before that.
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
