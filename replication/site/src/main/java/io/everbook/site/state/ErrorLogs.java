package io.everbook.site.state;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import org.agrona.concurrent.AtomicBuffer;

/**
 * The places in Aeron's mark files where each part notes its errors before anybody else hears of them.
 *
 * <p>Those files are made without room on the disk. On a full one the first note would end the thread that makes it,
 * and the site would never learn that its disk is full, and not halt.
 */
public final class ErrorLogs {
    private static final int PAGE = 4096;

    private ErrorLogs() {
    }

    /** Takes the room that they need from the disk; what they say stays, and may change meanwhile. */
    public static void allocate(final AtomicBuffer... logs) {
        try {
            for (final AtomicBuffer log : logs) {
                for (int i = 0; i < log.capacity(); i += PAGE) {
                    log.getAndAddInt(i, 0);
                }
            }
        } catch (final InternalError ex) {
            throw new EverbookException(Category.FATAL, "the site's disk is full", ex);
        }
    }
}
