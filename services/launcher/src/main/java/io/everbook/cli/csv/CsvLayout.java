package io.everbook.cli.csv;

import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The layout of a CSV file, detected from its first lines.
 *
 * @param format the format that splits its rows.
 * @param linesAbove the number of title and header lines before the first row.
 * @param heading the header's cells, or empty for a table of numbers.
 * @param places the index of each requested column by name, or -1 if it is missing.
 */
record CsvLayout(CSVFormat format, int linesAbove, List<String> heading, Map<String, Integer> places) {
    private static final int LINES_MAX = 100;
    private static final List<CSVFormat> FORMATS = Stream.of('\t', ';', '|', ',').map(delimiter -> CSVFormat.DEFAULT
        .builder().setDelimiter(delimiter).setIgnoreSurroundingSpaces(true).setTrim(true).get()).toList();

    /** The header is the line that names the most columns. A table of numbers starts after any title lines. */
    static CsvLayout find(final List<String> lines, final List<String> columns, final int required) {
        CsvLayout best = null;
        for (int line = 0; line < Math.min(lines.size(), LINES_MAX); line++) {
            for (final CSVFormat format : FORMATS) {
                final List<String> cells = cells(format, lines.get(line));
                if (columns.isEmpty() && cells.size() > 1 && !isTitle(cells, line)) {
                    return new CsvLayout(format, line, List.of(), Map.of());
                }
                final CsvLayout layout = new CsvLayout(format, line + 1, cells, places(cells, columns, required));
                best = layout.found() > (best == null ? 0 : best.found()) ? layout : best;
            }
        }
        if (best == null) {
            throw new IllegalArgumentException("line 1: " + (String.join("", lines).isBlank() ? "the file is empty"
                : columns.isEmpty() ? "found no row of numbers" : "found no header with the columns "
                    + String.join(",", columns)));
        }
        return best.checked(columns, required);
    }

    /** Excludes comments, empty rows and repeated headers. In a table of numbers, empty cells mean an empty book. */
    boolean isRow(final String[] cells) {
        final String first = cells[0];
        if (first.isEmpty()) {
            return heading.isEmpty() ? cells.length > 1 : !String.join("", cells).isEmpty();
        }
        return !isComment(cells) && !heading.equals(Arrays.asList(cells));
    }

    /** A spreadsheet error such as #REF! in the first column is not a comment. */
    private static boolean isComment(final String[] cells) {
        return cells[0].startsWith("# ") || cells.length == 1 && cells[0].startsWith("#");
    }

    boolean names(final String column) {
        return heading.stream().anyMatch(name -> plain(name).equals(plain(column)));
    }

    private long found() {
        return places.values().stream().filter(place -> place >= 0).count();
    }

    private CsvLayout checked(final List<String> columns, final int required) {
        for (final String column : columns) {
            final long times = heading.stream().filter(name -> plain(name).equals(plain(column))).count();
            if (times > 1 || times == 0 && columns.indexOf(column) < required) {
                throw new IllegalArgumentException("line " + linesAbove + ": the header has " + (times == 0 ? "no"
                    : "more than one") + " column " + column);
            }
        }
        return this;
    }

    /** An optional column needs no name if the preceding columns are in their standard order. */
    private static Map<String, Integer> places(
        final List<String> cells, final List<String> columns, final int required) {
        final List<String> names = cells.stream().map(CsvLayout::plain).toList();
        final Map<String, Integer> places = new HashMap<>();
        boolean isUsual = true;
        for (int i = 0; i < columns.size(); i++) {
            final int place = names.indexOf(plain(columns.get(i)));
            places.put(columns.get(i), place < 0 && i >= required && isUsual ? i : place);
            isUsual &= place == i;
        }
        return places;
    }

    /** A row of empty cells counts as part of a preceding title. */
    private static boolean isTitle(final List<String> cells, final int line) {
        return String.join("", cells).isEmpty() ? line > 0
            : cells.stream().noneMatch(cell -> cell.matches("[-+]?\\d[\\d.,Ee+]*"));
    }

    private static String plain(final String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private static List<String> cells(final CSVFormat format, final String line) {
        try (CSVParser parser = CSVParser.parse(line, format)) {
            return parser.stream().findFirst().map(CSVRecord::toList).orElse(List.of());
        } catch (final IOException | UncheckedIOException e) {
            return List.of(); // the quotes do not fit this delimiter
        }
    }
}
