package io.everbook.cli.log;

import io.everbook.api.EverbookException;
import io.everbook.journal.Platform;
import io.everbook.logging.ConsoleLoggerFinder;
import io.everbook.logging.Log;
import io.everbook.logging.LogFormat;
import io.everbook.site.config.ValueType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Sends everything that a service prints through one {@link LogFormat}: Everbook's messages, SLF4J, java.util.logging,
 * uncaught exceptions, and whatever is written to the standard streams. Only the launcher's main method installs it, so
 * an application that embeds Everbook keeps its own logging.
 */
public final class ProcessLog {
    /** The variable that sets the lowest level. */
    public static final String LEVEL = "EVERBOOK_LOG_LEVEL";
    /** The variable that selects text or JSON. */
    public static final String FORMAT = "EVERBOOK_LOG_FORMAT";

    private static final Log LOGGER = Log.of(ProcessLog.class);
    private static final Set<String> SERVICES = Set.of("site", "readers", "gateway", "history", "console", "serve");
    private static final Set<String> NOT_RUNNING = Set.of("-h", "--help", "-V", "--version", "export");

    private ProcessLog() {
    }

    /**
     * {@return whether a command line starts a process that runs until it is stopped}
     *
     * @param args the command-line arguments.
     */
    public static boolean isService(final List<String> args) {
        return !args.isEmpty() && args.stream().noneMatch(NOT_RUNNING::contains)
            && (SERVICES.contains(args.get(0)) || "backup".equals(args.get(0)) && args.contains("--follow"));
    }

    /**
     * Takes over the logging of this process. Call it once, before any library is used.
     *
     * @param environment the environment variables.
     * @param args the command-line arguments.
     * @throws EverbookException if a variable has an invalid value.
     */
    public static void install(final Map<String, String> environment, final List<String> args) {
        final Level threshold = Level.valueOf(
            choice(environment, LEVEL, "INFO", "DEBUG", "WARN", "WARNING", "ERROR").replaceAll("WARN$", "WARNING"));
        final boolean isJson = "json".equals(choice(environment, FORMAT, "text", "json"));
        final String journal = environment.get("JOURNAL_STREAM");
        ConsoleLoggerFinder.configure(new LogFormat(threshold, isJson, isStream(journal, 1)),
            new LogFormat(threshold, isJson, isStream(journal, 2)));
        // A result stays as it is: the object of --json, and the commands that serve prints for the user to copy.
        if (!args.contains("--json") && (isJson || !"serve".equals(args.get(0)))) {
            System.setOut(new PrintStream(new Records(LOGGER::info), false, UTF_8));
        }
        System.setErr(new PrintStream(new Records(ProcessLog::logProblem), false, UTF_8));
        Thread.setDefaultUncaughtExceptionHandler(
            (thread, cause) -> LOGGER.log(Level.ERROR, "the thread " + thread.getName() + " has failed", cause));
        Slf4jProvider.select();
        LogManager.getLogManager().reset();
        Logger.getLogger("").addHandler(new JulHandler());
    }

    /** The first choice is the default. */
    private static String choice(final Map<String, String> environment, final String name, final String... choices) {
        final String text = environment.getOrDefault(name, "").strip();
        return text.isEmpty() ? choices[0] : ValueType.oneOf(choices).parse(name, text);
    }

    /** A child process inherits the variable even if its output is redirected, so systemd names the stream in it. */
    private static boolean isStream(final String deviceAndInode, final int descriptor) {
        final Path stream = Platform.proc("self/fd/" + descriptor);
        try {
            return deviceAndInode != null && deviceAndInode.equals(
                Files.getAttribute(stream, "unix:dev") + ":" + Files.getAttribute(stream, "unix:ino"));
        } catch (final IOException | UnsupportedOperationException ex) {
            return false;
        }
    }

    private static void logProblem(final String text) {
        if (text.startsWith("WARN")) {
            LOGGER.warn(text.replaceFirst("^WARN(ING)?:? ", ""));
        } else {
            LOGGER.error(text);
        }
    }

    /** Makes one record of each write that ends a line, so that a line break inside a text starts no new record. */
    private static final class Records extends ByteArrayOutputStream {
        private final Consumer<String> log;

        Records(final Consumer<String> log) {
            this.log = log;
        }

        @Override
        public void write(final int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public synchronized void write(final byte[] bytes, final int offset, final int length) {
            super.write(bytes, offset, length);
            if (count > 0 && buf[count - 1] == '\n') {
                final String text = toString(UTF_8).strip();
                reset();
                if (!text.isEmpty()) {
                    log.accept(text);
                }
            }
        }
    }

    /** Forwards java.util.logging, which the PostgreSQL driver uses. */
    private static final class JulHandler extends Handler {
        @Override
        public void publish(final LogRecord record) {
            final int severity = record.getLevel().intValue();
            final Level level = severity >= Level.ERROR.getSeverity() ? Level.ERROR
                : severity >= Level.WARNING.getSeverity() ? Level.WARNING
                : severity >= Level.INFO.getSeverity() ? Level.INFO : Level.DEBUG;
            System.getLogger(String.valueOf(record.getLoggerName()))
                .log(level, new SimpleFormatter().formatMessage(record), record.getThrown());
        }

        @Override
        public void flush() {
        }

        @Override
        public void close() {
        }
    }
}
