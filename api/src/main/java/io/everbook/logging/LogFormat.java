package io.everbook.logging;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Selects and lays out log records. In text, each line starts with the level and the time, and a bar marks the further
 * lines of a record, so that no message can forge another record. Status lines keep their first word for scripts:
 * <pre>
 * ERROR 2026-03-01T09:30:00.000Z the message
 * ERROR 2026-03-01T09:30:00.000Z | java.io.IOException: its cause
 * READY fix=9880 json=9881 sequence=12 time=2026-03-01T09:30:00.000Z level=INFO
 * </pre>
 *
 * @param threshold the lowest level that is printed. Status lines are always printed.
 * @param isJournal whether each line starts with a syslog priority, which the systemd journal reads and removes.
 */
public record LogFormat(Level threshold, boolean isJson, boolean isJournal) {
    /** Text from the level INFO on. */
    public static final LogFormat DEFAULT = new LogFormat(Level.INFO, false, false);

    private static final Pattern STATUS = Pattern.compile("(READY|CAUGHT_UP|SITE|METRICS|READERS|HEALTH)( |$)");
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private enum Severity {
        DEBUG(7), INFO(6), WARN(4), ERROR(3), FATAL(2);

        private final int syslog;

        Severity(final int syslog) {
            this.syslog = syslog;
        }

        static Severity of(final Level level, final String message) {
            return switch (level) {
                case ERROR -> message.startsWith(Log.FATAL) ? FATAL : ERROR;
                case WARNING -> WARN;
                case INFO -> INFO;
                default -> DEBUG;
            };
        }
    }

    /**
     * Replaces the characters that could start a new line, move the cursor or change the writing direction with Unicode
     * escapes.
     *
     * @return a single line.
     */
    public static String escape(final String text) {
        if (text.codePoints().noneMatch(LogFormat::isHidden)) {
            return text;
        }
        final StringBuilder plain = new StringBuilder();
        text.codePoints().forEach(code -> {
            if (isHidden(code)) {
                Character.toString(code).chars().forEach(half -> plain.append(String.format("\\u%04x", half)));
            } else {
                plain.appendCodePoint(code);
            }
        });
        return plain.toString();
    }

    private static boolean isHidden(final int code) {
        return switch (Character.getType(code)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR,
                Character.SURROGATE -> true;
            default -> false;
        };
    }

    /** Libraries never print below INFO, where HTTP clients and database drivers would print credentials. */
    boolean mayPrint(final String logger, final Level level) {
        final Level lowest = isOwn(logger) ? min(threshold, Level.INFO)
            : threshold.compareTo(Level.INFO) < 0 ? Level.INFO : Level.WARNING;
        return level != Level.OFF && level.compareTo(lowest) >= 0;
    }

    /** Returns the record's lines, or an empty string if it is below the threshold. */
    String render(
        final Instant at, final String logger, final Level level, final String message, final Throwable cause) {
        final boolean isStatus = level == Level.INFO && isOwn(logger) && STATUS.matcher(message).lookingAt();
        if (!isStatus && level.compareTo(threshold) < 0) {
            return "";
        }
        final Severity severity = Severity.of(level, message);
        final String text = severity == Severity.FATAL ? message.substring(Log.FATAL.length()) : message;
        final String priority = isJournal ? "<" + severity.syslog + ">" : "";
        final String time = TIME.format(at);
        if (isJson) {
            return priority + "{\"time\":\"" + time + "\",\"level\":\"" + severity + "\",\"logger\":" + quote(logger)
                + ",\"message\":" + quote(text) + (cause == null ? "" : ",\"stack\":" + quote(stack(cause))) + "}\n";
        }
        if (isStatus) {
            // Scripts compare a READY that has no fields, or only a URL, as a whole.
            final boolean isExact = text.startsWith("READY") && !text.contains("=");
            return priority + escape(text) + (isExact ? "" : " time=" + time + " level=" + severity) + "\n";
        }
        return lines(priority + severity + ' ' + time + ' ',
            (isOwn(logger) ? "" : logger + ": ") + text + (cause == null ? "" : "\n" + stack(cause)));
    }

    private static String lines(final String head, final String text) {
        final StringBuilder lines = new StringBuilder();
        for (final String line : text.split("\n")) {
            lines.append(lines.isEmpty() ? head : head + "| ").append(escape(line.replace("\t", "    "))).append('\n');
        }
        return lines.toString();
    }

    private static boolean isOwn(final String logger) {
        return logger.startsWith("io.everbook.");
    }

    private static Level min(final Level one, final Level other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static String quote(final String text) {
        return '"' + escape(text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t"))
            + '"';
    }

    private static String stack(final Throwable cause) {
        final StringWriter text = new StringWriter();
        cause.printStackTrace(new PrintWriter(text));
        return text.toString().stripTrailing();
    }
}
