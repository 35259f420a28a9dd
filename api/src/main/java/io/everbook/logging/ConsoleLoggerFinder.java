package io.everbook.logging;

import io.everbook.logging.LineLogger.Output;

import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * The launcher's logging backend: information goes to standard output, warnings and errors to standard error. Only the
 * launcher registers it as a service, so an application that uses the libraries keeps its own backend. This class is
 * thread safe.
 */
public class ConsoleLoggerFinder extends System.LoggerFinder {
    private static volatile Function<Level, Output> outputs =
        level -> new Output(isProblem(level) ? System.err : System.out, LogFormat.DEFAULT);

    /** Called by the service loader. */
    public ConsoleLoggerFinder() {
    }

    /**
     * Sets the formats, and keeps the present streams even if {@link System#setOut} replaces them later.
     *
     * @param ofOut the format of standard output.
     * @param ofErr the format of standard error.
     */
    public static void configure(final LogFormat ofOut, final LogFormat ofErr) {
        final Output out = new Output(new PrintStream(System.out, false, StandardCharsets.UTF_8), ofOut);
        final Output err = new Output(new PrintStream(System.err, false, StandardCharsets.UTF_8), ofErr);
        outputs = level -> isProblem(level) ? err : out;
    }

    private static boolean isProblem(final Level level) {
        return level.compareTo(Level.INFO) > 0;
    }

    @Override
    public System.Logger getLogger(final String name, final Module module) {
        return new LineLogger(name, level -> outputs.apply(level));
    }
}
