package io.everbook.logging;

import java.io.PrintStream;
import java.util.ResourceBundle;

/**
 * A {@link System.Logger} with one method for each of Everbook's severities. It implements that interface so that
 * logging backends skip it when they look for the caller. This class is thread safe.
 */
public final class Log implements System.Logger {
    /** Marks a fatal error, for which {@link System.Logger} has no level. */
    static final String FATAL = "FATAL ";

    private final System.Logger target;

    private Log(final System.Logger target) {
        this.target = target;
    }

    /**
     * {@return a log that writes to the application's logging backend}
     *
     * @param source the class that names the logger.
     */
    public static Log of(final Class<?> source) {
        return new Log(System.getLogger(source.getName()));
    }

    /**
     * {@return a log that prints in the launcher's format}
     *
     * @param stream receives all levels.
     */
    public static Log to(final PrintStream stream) {
        return new Log(new LineLogger(Log.class.getName(), level -> new LineLogger.Output(stream, LogFormat.DEFAULT)));
    }

    /** Logs a normal change of state. */
    public void info(final String message) {
        target.log(Level.INFO, message);
    }

    /**
     * Logs a warning. The {@code messages} callbacks mark fatal errors in their text, and these keep their severity.
     */
    public void warn(final String message) {
        target.log(message != null && message.startsWith(FATAL) ? Level.ERROR : Level.WARNING, message);
    }

    public void error(final String message) {
        target.log(Level.ERROR, message);
    }

    /** Logs why a component stops. */
    public void fatal(final String message) {
        error(FATAL + message);
    }

    /**
     * Logs why a component stops, with a stack trace.
     *
     * @param cause the failure.
     */
    public void fatal(final String message, final Throwable cause) {
        target.log(Level.ERROR, FATAL + message, cause);
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(final Level level) {
        return target.isLoggable(level);
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String message, final Throwable cause) {
        target.log(level, bundle, message, cause);
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String format, final Object... values) {
        target.log(level, bundle, format, values);
    }
}
