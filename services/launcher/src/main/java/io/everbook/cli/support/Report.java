package io.everbook.cli.support;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;

import static picocli.CommandLine.Spec.Target.MIXEE;

/**
 * A mixin for a command's output: lines of text or, with {@code --json}, one JSON object on the last line. Not
 * thread-safe.
 */
public final class Report {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    @Spec(MIXEE)
    private CommandSpec command;

    @Option(names = "--json", description = "Print the result as one JSON object on the last line.")
    private boolean json;

    /** Creates an empty report. */
    public Report() {
    }

    /**
     * Prints a line of text, unless {@code --json} is set.
     *
     * @param format a {@link String#format(String, Object...)} pattern.
     * @param values the pattern's arguments.
     */
    public void line(final String format, final Object... values) {
        if (!json) {
            out().printf(format + "%n", values);
            out().flush();
        }
    }

    /**
     * Shows the progress of a task, unless {@code --json} is set.
     *
     * @param task a short label.
     * @param total the number of steps.
     * @return the progress, which the caller must close.
     */
    public Progress progress(final String task, final long total) {
        return json ? Progress.none() : Progress.of(task, total);
    }

    /**
     * Sets a field of the JSON object; fields keep the order in which they were first set.
     *
     * @param value a number, text, boolean, list or map of these.
     */
    public Report field(final String key, final Object value) {
        fields.put(key, value);
        return this;
    }

    /** Prints the JSON object if {@code --json} is set. A command calls this last. */
    public void end() {
        if (json) {
            out().println(toJson(fields));
            out().flush();
        }
    }

    /**
     * Encodes a value as JSON on one line.
     *
     * @param value a number, text, boolean, list or map of these.
     */
    public static String toJson(final Object value) {
        return Json.of(value);
    }

    private PrintWriter out() {
        return command.commandLine().getOut();
    }
}
