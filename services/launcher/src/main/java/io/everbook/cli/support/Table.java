package io.everbook.cli.support;

import picocli.CommandLine.Help.Ansi;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats rows as aligned columns, in colour on a terminal. Not thread-safe. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();
    private final List<Tone> tones = new ArrayList<>();
    private final List<Boolean> isRight = new ArrayList<>();
    private final int[] widths;

    /** The highlighting of a row. */
    public enum Tone {
        /** No highlighting. */
        PLAIN(""),
        /** A heading. */
        STRONG("1"),
        /** A healthy state, in green. */
        GOOD("32"),
        /** A warning, in yellow. */
        DOUBTFUL("33"),
        /** An error, in red. */
        BAD("31");

        private final String code;

        Tone(final String code) {
            this.code = code;
        }
    }

    /**
     * Creates a table.
     *
     * @param headings the column headings; the prefix {@code >} aligns a column to the right.
     */
    public Table(final String... headings) {
        widths = new int[headings.length];
        Stream.of(headings).forEach(heading -> isRight.add(heading.startsWith(">")));
        row(Tone.STRONG, Stream.of(headings).map(heading -> heading.replace(">", "")).toArray());
    }

    /** {@return whether the output is a terminal that may be coloured} */
    public static boolean isTerminal() {
        return Ansi.AUTO.enabled();
    }

    /**
     * Adds a row. Control characters are replaced by U+FFFD, so that untrusted text cannot control the terminal.
     *
     * @param tone the highlighting.
     * @param cells one value per column; null is shown as a dash.
     */
    public void row(final Tone tone, final Object... cells) {
        final List<String> row = Stream.of(cells)
            .map(cell -> Objects.toString(cell, "-").replaceAll("[\\p{Cc}\\p{Cf}]", "\ufffd")).toList();
        for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], row.get(i).length());
        }
        rows.add(row);
        tones.add(tone);
    }

    /**
     * Formats and removes the pending rows. Columns never become narrower between calls.
     *
     * @param isColoured whether to add ANSI colour codes.
     * @return the lines.
     */
    public List<String> take(final boolean isColoured) {
        final List<String> lines =
            IntStream.range(0, rows.size()).mapToObj(i -> isColoured && tones.get(i) != Tone.PLAIN
            ? "\u001b[" + tones.get(i).code + 'm' + line(rows.get(i)) + "\u001b[0m" : line(rows.get(i))).toList();
        rows.clear();
        tones.clear();
        return lines;
    }

    /**
     * Prints and removes the pending rows.
     *
     * @param report the output.
     */
    public void print(final Report report) {
        take(isTerminal()).forEach(line -> report.line("%s", line));
    }

    private String line(final List<String> row) {
        final StringJoiner line = new StringJoiner("  ");
        for (int i = 0; i < widths.length; i++) {
            final String gap = " ".repeat(widths[i] - row.get(i).length());
            line.add(isRight.get(i) ? gap + row.get(i) : row.get(i) + gap);
        }
        return line.toString().stripTrailing();
    }
}
