package io.everbook.site.state;

import java.nio.file.Path;

/** The logs of past generations, which a site keeps in {@code log-N} for diagnosis only. Stateless. */
public final class OldLogs {
    private static final int KEPT = 2;

    private OldLogs() {
    }

    /** Deletes all but the newest two. A failure is logged, and the next call tries again. */
    public static void prune(final Path siteDirectory) {
        NumberedFiles.prune(siteDirectory, "log-[0-9]{1,9}", 0, KEPT);
    }
}
