package io.everbook.site.state;

import io.aeron.cluster.service.ClusterTerminationException;
import io.aeron.exceptions.AeronException;
import io.everbook.logging.Log;
import io.everbook.site.Halt;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.aeron.validation.PlainText;
import io.everbook.site.aeron.validation.TokenBucket;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

import java.io.IOException;
import java.net.BindException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The error handler of a site's components. It logs warnings on one line and errors with their stack trace, and halts
 * the site in these cases:
 * <ul>
 * <li>An Error or a termination ends a component's thread. The site would only appear to be alive.
 * <li>Reading the log fails. Aeron would skip the message on this site only.
 * <li>The log cannot be recorded, or its recording is too short or overlaps existing data, as after a disk failure.
 * Aeron would retry indefinitely.
 * <li>The service has missed part of the log. Aeron would wait indefinitely.
 * <li>The process has run out of file descriptors. It would remain the leader without serving clients.
 * </ul>
 *
 * <p>An interrupted recording is not fatal, because that is how the archive closes. Neither is a request for a segment
 * that this site has just purged ({@link DeletedLog}).
 *
 * <p>Other errors are limited to a burst of 100 and then one per second, so that they cannot fill the disk. Thread
 * safe.
 */
public final class SiteErrors implements ErrorHandler {

    /** The advice when a site halts for lack of space. */
    public static final String FREE_SPACE = "Check the file systems of site.aeronDir and site.dir, free space or"
        + " enlarge them, and restart the site on its present data";

    private static final int LOG_BURST = 100;
    private static final int LOGGED_PER_SECOND = 1;
    /** Causes can form a cycle. */
    private static final int MOST_CAUSES = 100;
    private static final String NO_FILES = "Too many open files";
    private static final Pattern EPHEMERAL_PORT = Pattern.compile("endpoint=[^|]+:0(\\||$)");

    private final String part;
    private final Log log;
    private final Halt halt;
    private final DeletedLog deleted;
    private final TokenBucket logBudget = new TokenBucket(LOG_BURST, LOGGED_PER_SECOND);
    private Runnable onShortage = () -> { };
    private long suppressed;

    /** Creates the error handler of the named component; fatal errors call {@code halt}. */
    public SiteErrors(final String part, final Log log, final Halt halt, final DeletedLog deleted) {
        this.part = part;
        this.log = log;
        this.halt = halt;
        this.deleted = deleted;
    }

    /** Sets what runs at each error that a full file system causes. Call it before the handler is used. */
    public SiteErrors onShortage(final Runnable listener) {
        onShortage = listener;
        return this;
    }

    @Override
    public void onError(final Throwable error) {
        if (error instanceof ClusterTerminationException end && end.isExpected()) {
            return;
        }
        if (error instanceof FatalSiteError) {
            halt.halt(1, error);
            return;
        }
        final String when = part + ": ";
        if (isWarning(error)) {
            if (mayLog()) {
                log.warn(when + PlainText.of(error.getMessage()));
            }
            return;
        }
        if (isOutOfSpace(error)) {
            onShortage.run();
        }
        final String why = whyFatal(error);
        final boolean isEnd = why != null || error instanceof Error || error instanceof AgentTerminationException;
        try {
            if (isEnd || mayLog()) {
                final StringJoiner lines = new StringJoiner(System.lineSeparator()).add(when + PlainText.of(error));
                addStack(lines, "", error, Collections.newSetFromMap(new IdentityHashMap<>()));
                log.error(lines.toString());
            }
            if (why != null) {
                log.fatal(when + why + ": " + PlainText.of(error.getMessage()));
            }
        } finally {
            if (isEnd) {
                halt.halt(1, error);
            }
        }
    }

    /** Prints a stack trace with escaped messages. Each cause is printed once, since causes can form a cycle. */
    private static void addStack(
        final StringJoiner lines, final String caption, final Throwable error, final Set<Throwable> printed) {
        lines.add(caption + PlainText.of(error));
        if (printed.add(error)) {
            Stream.of(error.getStackTrace()).forEach(frame -> lines.add("\tat " + frame));
            Stream.of(error.getSuppressed()).forEach(each -> addStack(lines, "\tSuppressed: ", each, printed));
            if (error.getCause() != null) {
                addStack(lines, "Caused by: ", error.getCause(), printed);
            }
        }
    }

    private synchronized boolean mayLog() {
        if (!logBudget.take(System.nanoTime())) {
            suppressed++;
            return false;
        }
        if (suppressed > 0) {
            log.warn(part + ": " + suppressed + " more warnings and errors were suppressed by the log rate limit");
            suppressed = 0;
        }
        return true;
    }

    private boolean isWarning(final Throwable error) {
        return error instanceof AeronException aeronError && aeronError.category() == AeronException.Category.WARN
            || passed(error, AeronTexts.LOG_REPLAY) && deleted.covers(error.getMessage()) || isLostAddress(error)
            || mentions(error, AeronTexts.LEADER_CHANGE_TIMEOUT) || isAbandonedCopy(error);
    }

    private static boolean isAbandonedCopy(final Throwable error) {
        return error instanceof AeronException && whyFatal(error) == null
            && AeronTexts.ABANDONED_COPY.stream().anyMatch(text -> mentions(error, text));
    }

    /** A connection to another site cannot be opened while this host's interface is down. Its owner retries. */
    private static boolean isLostAddress(final Throwable error) {
        return error.getCause() instanceof BindException
            && EPHEMERAL_PORT.matcher(String.valueOf(error.getMessage())).find();
    }

    private static String whyFatal(final Throwable error) {
        if (error.getCause() instanceof ClosedByInterruptException) {
            return null;
        }
        if (passed(error, AeronTexts.LOG_RECORDING) && isFromDisk(error)) {
            return "the log cannot be recorded: the site halts. Fix the following disk error and restart the site";
        }
        if (passed(error, AeronTexts.LOG_READERS) && String.valueOf(error).contains(AeronTexts.LOW_STORAGE)) {
            return "the site's disk has too little space for a snapshot: the site halts. Free disk space and restart"
                + " the site";
        }
        if (mentions(error, NO_FILES)) {
            return "this process has reached its limit of open files: the site halts. Raise the limit (ulimit -n) and"
                + " restart the site";
        }
        if (String.valueOf(error.getMessage()).contains(AeronTexts.LOG_GAP)) {
            return "the service did not read the whole log and cannot rejoin it: the site halts. Restart the site";
        }
        final boolean isDamaged = passed(error, AeronTexts.LOG_REPLAY) && isDamaged(error);
        final boolean isOfLog =
            isDamaged || passed(error, AeronTexts.LOG_READERS) || passed(error, AeronTexts.LOG_RECORDING);
        if (isOutOfSpace(error) && (isOfLog || error instanceof Error || error instanceof AgentTerminationException)) {
            return "a file system seems to be full: the site halts. " + FREE_SPACE;
        }
        return isOfLog
            ? "the log cannot be read or continued because its recording is damaged: the site halts. Move its"
                + " directory away, keep it as evidence, and start the site with --seed-from" : null;
    }

    private static boolean isOutOfSpace(final Throwable error) {
        return AeronTexts.NO_SPACE.stream().anyMatch(text -> mentions(error, text));
    }

    /** Searches the causes too, because Aeron wraps the error where a log buffer cannot be mapped. */
    private static boolean mentions(final Throwable error, final String text) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES)
            .anyMatch(each -> each.toString().contains(text));
    }

    private static boolean passed(final Throwable error, final Set<String> classes) {
        return Stream.of(error.getStackTrace()).map(StackTraceElement::getClassName).anyMatch(classes::contains);
    }

    private static boolean isDamaged(final Throwable error) {
        return AeronTexts.DAMAGED.stream().anyMatch(String.valueOf(error.getMessage())::contains);
    }

    private static boolean isFromDisk(final Throwable error) {
        return error instanceof IOException || error.getCause() instanceof IOException;
    }
}
