package io.everbook.logging;

import java.io.PrintStream;
import java.text.MessageFormat;
import java.time.Instant;
import java.util.ResourceBundle;
import java.util.function.Function;

/**
 * Prints records in a {@link LogFormat}. It flushes each record, because the process may halt next. This class is
 * thread safe.
 */
final class LineLogger implements System.Logger {
    private final String name;
    private final Function<Level, Output> outputs;

    /** A stream and its format. */
    record Output(PrintStream stream, LogFormat format) {
    }

    LineLogger(final String name, final Function<Level, Output> outputs) {
        this.name = name;
        this.outputs = outputs;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(final Level level) {
        return outputs.apply(level).format().mayPrint(name, level);
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String message, final Throwable cause) {
        if (isLoggable(level)) {
            final Output output = outputs.apply(level);
            output.stream().print(output.format().render(Instant.now(), name, level, String.valueOf(message), cause));
            output.stream().flush();
        }
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String format, final Object... values) {
        if (isLoggable(level)) {
            final String message = values == null || values.length == 0 ? format : MessageFormat.format(format, values);
            log(level, bundle, message, (Throwable) null);
        }
    }
}
