package io.everbook.logging;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.text.MessageFormat;
import java.util.ResourceBundle;
import java.util.function.Function;

/**
 * Prints messages in the format that operators parse: {@code WARN}, {@code ERROR} or {@code FATAL}, then the text.
 * Status lines have no prefix. It flushes each message, because the process may halt next. This class is thread safe.
 */
final class LineLogger implements System.Logger {
    private final String name;
    private final Level threshold;
    private final Function<Level, PrintStream> streams;

    LineLogger(final String name, final Function<Level, PrintStream> streams) {
        this.name = name;
        this.streams = streams;
        threshold = name.startsWith("io.everbook.") ? Level.INFO : Level.WARNING;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(final Level level) {
        return level != Level.OFF && level.getSeverity() >= threshold.getSeverity();
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String message, final Throwable cause) {
        if (isLoggable(level)) {
            final StringWriter text = new StringWriter();
            final PrintWriter writer = new PrintWriter(text);
            writer.println(prefix(level, String.valueOf(message)) + message);
            if (cause != null) {
                cause.printStackTrace(writer);
            }
            final PrintStream stream = streams.apply(level);
            stream.print(text);
            stream.flush();
        }
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String format, final Object... values) {
        if (isLoggable(level)) {
            final String message = values == null || values.length == 0 ? format : MessageFormat.format(format, values);
            log(level, bundle, message, (Throwable) null);
        }
    }

    private static String prefix(final Level level, final String message) {
        if (level == Level.INFO || message.startsWith(Log.FATAL)) {
            return "";
        }
        return level == Level.WARNING ? "WARN " : "ERROR ";
    }
}
