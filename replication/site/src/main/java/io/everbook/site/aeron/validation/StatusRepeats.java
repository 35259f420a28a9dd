package io.everbook.site.aeron.validation;

import java.util.concurrent.TimeUnit;

/**
 * Decides which status messages of an image can be suppressed. With a site's accelerated clock they are due every 20 ms
 * instead of every 200 ms, and each wakes two idle sites.
 *
 * <p>A changed status is sent at once, and three times in case of loss. After that it is repeated only often enough to
 * keep the sender connected. Used by the driver's receiver.
 */
final class StatusRepeats {
    private static final int ALL_OF_THE_FIRST = 3;
    private static final long OFTEN_ENOUGH_NS = TimeUnit.MILLISECONDS.toNanos(70);

    private int termId;
    private int termOffset = -1;
    private int window;
    private int repeated;
    private long sentNs;

    /** Whether the status message only repeats a recent one. */
    boolean isSpare(final int newTermId, final int newTermOffset, final int newWindow, final long nowNs) {
        if (newTermId != termId || newTermOffset != termOffset || newWindow != window) {
            termId = newTermId;
            termOffset = newTermOffset;
            window = newWindow;
            repeated = 0;
        } else if (repeated >= ALL_OF_THE_FIRST && nowNs - sentNs < OFTEN_ENOUGH_NS) {
            return true;
        }
        repeated++;
        sentNs = nowNs;
        return false;
    }
}
