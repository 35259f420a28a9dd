package io.everbook.testkit.process;

import io.everbook.site.aeron.AeronTexts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches the sites' error output for unexpected errors. Warnings are allowed, because injected faults cause them
 * routinely. The exception is the warning that a site truncated committed log entries.
 */
public final class SiteLogs {
    private static final Pattern FURTHER_LINE = Pattern.compile("(WARN|ERROR|FATAL) \\S+Z \\| ");
    /** Matches the lines of a stack trace as released sites print them. */
    private static final Pattern CONTINUATION = Pattern.compile(
        "\\s+(at |\\.\\.\\. |Suppressed: ).*|Caused by: .*|"
            + "[a-z]\\w*(\\.[\\w$]*)*(Exception|Error|Event|StackTrace)\\b.*");
    /** A library's warning; its stack trace may follow. */
    private static final Pattern LIBRARY_WARNING = Pattern.compile("\\[[^]]+] WARN \\S+ - .*");
    private static final Pattern CUT =
        Pattern.compile("WARN .*Truncating Cluster Log .*commitPosition=(\\d+) .*newPosition=(\\d+).*");
    private static final List<Pattern> EXPLAINED = Stream.of(
        "\\s*",
        "WARN .*",
        LIBRARY_WARNING.pattern(),
        "(NOTE: )?Picked up (JDK_JAVA_OPTIONS|JAVA_TOOL_OPTIONS).*",
        // A follower restarted its catch-up while the archive still held the previous session.
        "ERROR .*existing publication has clashing sessionId.*alias=catchup-.*",
        // Released sites log these warnings as errors.
        "ERROR \\S+ (archive|consensus module): .* ERROR - (" + String.join("|", AeronTexts.ABANDONED_COPY) + ").*")
        .map(Pattern::compile).toList();

    private SiteLogs() {
    }

    /**
     * {@return the first line of each unexpected error of a site}
     *
     * @param logs directory of its output.
     */
    public static List<String> unexplained(final String name, final Path logs) {
        return unexplained(name, logs, (number, line) -> false);
    }

    /**
     * {@return the first line of each unexpected error of a site}
     *
     * @param logs directory of its output.
     * @param expected whether a line, counted from 0, is what must be there.
     */
    public static List<String> unexplained(
        final String name, final Path logs, final BiPredicate<Integer, String> expected) {
        return unexplained(lines(name, logs), expected);
    }

    /** How many lines a site has written to its error output. */
    public static int length(final String name, final Path logs) {
        return lines(name, logs).size();
    }

    /**
     * {@return the first line of each unexpected error}
     *
     * @param lines the lines of a site's error output.
     */
    static List<String> unexplained(final List<String> lines) {
        return unexplained(lines, (number, line) -> false);
    }

    private static List<String> unexplained(
        final List<String> lines, final BiPredicate<Integer, String> expected) {
        final List<String> unexplained = new ArrayList<>();
        boolean inError = false;
        for (int number = 0; number < lines.size(); number++) {
            final String line = lines.get(number);
            if (FURTHER_LINE.matcher(line).lookingAt()) {
                continue;
            }
            if (!inError || !CONTINUATION.matcher(line).matches()) {
                inError = line.startsWith("ERROR ") || line.startsWith("FATAL ")
                    || LIBRARY_WARNING.matcher(line).matches();
                if (!expected.test(number, line) && (cutsOffCommitted(line)
                    || EXPLAINED.stream().noneMatch(pattern -> pattern.matcher(line).matches()))) {
                    unexplained.add(line);
                }
            }
        }
        return unexplained;
    }

    private static boolean cutsOffCommitted(final String line) {
        final Matcher cut = CUT.matcher(line);
        return cut.matches() && Long.parseLong(cut.group(2)) < Long.parseLong(cut.group(1));
    }

    /** {@return the lines of a site's error output} */
    public static List<String> lines(final String name, final Path logs) {
        final Path file = logs.resolve(name + ".err");
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
