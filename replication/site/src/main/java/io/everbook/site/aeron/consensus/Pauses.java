package io.everbook.site.aeron.consensus;

/**
 * Measures the longest pause of a thread that reports each duty cycle. That thread writes, and one other thread reads.
 */
public final class Pauses {
    private volatile long longestNs;
    private long lastNs;

    /** Records a duty cycle. */
    void running(final long nowNs) {
        final long pauseNs = lastNs == 0 ? 0 : nowNs - lastNs;
        lastNs = nowNs;
        if (pauseNs > longestNs) {
            longestNs = pauseNs;
        }
    }

    /** Excludes a long operation from the measurement. */
    void busy() {
        lastNs = 0;
    }

    /**
     * The longest pause since the last call.
     *
     * @return nanoseconds.
     */
    public long take() {
        final long taken = longestNs;
        longestNs = 0;
        return taken;
    }
}
