package io.everbook.site.state;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import org.agrona.concurrent.AtomicBuffer;

/**
 * Preallocates the error buffers in Aeron's mark files, to which each component writes an error before it calls the
 * error handler.
 *
 * <p>The files are sparse. On a full disk the first write would kill the thread, so the site would never learn of the
 * error and would not halt. Stateless.
 */
public final class ErrorLogs {
    private static final int PAGE = 4096;

    private ErrorLogs() {
    }

    /** Allocates disk blocks for the buffers without changing their content, which may be written concurrently. */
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
