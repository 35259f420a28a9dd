package io.everbook.site.validation;

import java.util.concurrent.TimeUnit;

/**
 * Tells which status messages of an image can be spared. By a site's hastened clock they come every 20 ms where Aeron
 * means 200, and at rest each wakes two sites.
 *
 * <p>What is new is told at once, and three times, since one may be lost; then only as often as a sender needs to know
 * that somebody listens.
 */
final class StatusRepeats {
    private static final int ALL_OF_THE_FIRST = 3;
    private static final long OFTEN_ENOUGH_NS = TimeUnit.MILLISECONDS.toNanos(70);

    private int termId;
    private int termOffset = -1;
    private int window;
    private int repeated;
    private long sentNs;

    /** Whether the message, about to be sent, only says again what was said a moment ago. */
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
