package io.everbook.site.state;

import io.everbook.logging.Log;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/** Records why a site halted, through the logger and in a file of the site's directory. Safe for several threads. */
public final class FailureLog {
    /** In a restart loop, the first reports name the original cause. */
    private static final int OLDEST_KEPT = 10;
    private static final int NEWEST_KEPT = 90;

    private final Path directory;
    private final Log log;

    /** Creates a log that writes each failure to the logger and to a file in the directory. */
    public FailureLog(final Path directory, final Log log) {
        this.directory = directory;
        this.log = log;
    }

    /** Reports a fatal failure with the position at which it occurred. */
    public void record(final String where, final long sequence, final long logPosition, final Throwable cause) {
        if (cause instanceof FatalSiteError) {
            return;
        }
        final String text = "in " + where + ", sequence=" + sequence + " logPosition="
            + logPosition + ": the site halts";
        log.fatal(text, cause);
        write("FATAL " + Instant.now() + " " + text + System.lineSeparator() + stackTrace(cause));
        NumberedFiles.prune(directory, "failure-[0-9]{1,18}[.]txt", OLDEST_KEPT, NEWEST_KEPT);
    }

    private void write(final String text) {
        final Path file = directory.resolve("failure-" + System.currentTimeMillis() + ".txt");
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException ex) {
            log.warn("the failure report could not be written to " + file + ": " + ex);
        }
    }

    private static String stackTrace(final Throwable cause) {
        final StringWriter text = new StringWriter();
        cause.printStackTrace(new PrintWriter(text, true));
        return text.toString();
    }
}
