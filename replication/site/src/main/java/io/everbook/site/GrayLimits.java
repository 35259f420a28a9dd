package io.everbook.site;

/**
 * The thresholds at which a live but slow leader (a gray failure) starts a switchover. The configuration keys are
 * {@code gray.<name>}. A threshold must be exceeded in each of five consecutive seconds, and 0 disables it.
 *
 * @param pauseMs the threshold for a pause of the consensus thread, in milliseconds.
 * @param commitMs the threshold for the commit latency beyond four round trips to the farthest member, in milliseconds.
 * @param intervalMs the minimum time between two such switchovers, in milliseconds.
 */
public record GrayLimits(long pauseMs, long commitMs, long intervalMs) {
    /**
     * The defaults: pauses of 150 ms, commits of 300 ms, and at most one switchover in ten minutes. A busy machine
     * exceeds these thresholds occasionally, and a degraded machine continuously.
     */
    public static final GrayLimits DEFAULT = new GrayLimits(150, 300, 600_000);
}
