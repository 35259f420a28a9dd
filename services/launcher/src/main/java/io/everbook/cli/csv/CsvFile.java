package io.everbook.cli.csv;

import io.everbook.api.EverbookException;
import io.everbook.site.aeron.validation.PlainText;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;

/**
 * Reads CSV files in the variants that editors and spreadsheets produce: optionally gzipped, in UTF-8 or UTF-16,
 * separated by commas, semicolons, tabs or vertical bars, with title lines, and with columns in any order.
 */
public final class CsvFile {
    private static final int BUFFER = 1 << 16;

    private CsvFile() {
    }

    /**
     * Reads every row.
     *
     * @param columns the column names, or an empty list for a table of numbers without a header.
     * @param required the number of leading entries of {@code columns} that the file must have.
     * @param parse converts a row.
     * @param <T> the type of a converted row.
     * @return at least one row, in file order.
     * @throws EverbookException if the file is unreadable or invalid; the message gives the line and column.
     */
    public static <T> List<T> read(
        final Path file, final List<String> columns, final int required, final Function<CsvRow, T> parse) {
        try (InputStream bytes = Files.newInputStream(file); BufferedReader text = text(unzipped(bytes))) {
            final List<T> rows = rows(text, CsvLayout.find(beginning(text), columns, required), parse);
            if (rows.isEmpty()) {
                throw new EverbookException(file + " has no rows");
            }
            return rows;
        } catch (final IOException | UncheckedIOException e) {
            throw new EverbookException("cannot read " + file + ": " + (e.getCause() == null ? e : e.getCause()), e);
        } catch (final IllegalArgumentException e) {
            throw new EverbookException(file + ", " + PlainText.of(e.getMessage()), e);
        }
    }

    private static <T> List<T> rows(final BufferedReader text, final CsvLayout layout, final Function<CsvRow, T> parse)
        throws IOException {
        for (int i = 0; i < layout.linesAbove(); i++) {
            text.readLine();
        }
        // Replace the skipped lines with empty ones, so that the parser reports correct line numbers.
        final PushbackReader lines = new PushbackReader(text, layout.linesAbove() + 1);
        lines.unread("\n".repeat(layout.linesAbove()).toCharArray());
        final List<T> rows = new ArrayList<>();
        final CSVParser parser = layout.format().parse(lines);
        for (final CSVRecord record : parser) {
            if (layout.isRow(record.values())) {
                rows.add(parse.apply(new CsvRow(layout, parser.getCurrentLineNumber(), record.values())));
            }
        }
        return rows;
    }

    private static List<String> beginning(final BufferedReader text) throws IOException {
        final StringBuilder start = new StringBuilder();
        text.mark(BUFFER + 1);
        for (int next = text.read(); next >= 0 && start.length() < BUFFER; next = text.read()) {
            start.append((char) next);
        }
        text.reset();
        return start.toString().lines().toList();
    }

    private static InputStream unzipped(final InputStream file) throws IOException {
        final InputStream bytes = new BufferedInputStream(file, BUFFER);
        return opens(bytes, "1f8b") ? new BufferedInputStream(new GZIPInputStream(bytes, BUFFER)) : bytes;
    }

    /** All significant content is ASCII, so a comment in another encoding is harmless. */
    private static BufferedReader text(final InputStream bytes) throws IOException {
        if (opens(bytes, "504b0304") || opens(bytes, "d0cf11e0")) {
            throw new IllegalArgumentException("line 1: this is a workbook or a zip file; save the sheet as CSV");
        }
        final boolean isWide = opens(bytes, "fffe") || opens(bytes, "feff");
        bytes.skipNBytes(opens(bytes, "efbbbf") ? 3 : 0);
        return new BufferedReader(
            new InputStreamReader(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8), 2 * BUFFER);
    }

    private static boolean opens(final InputStream bytes, final String hex) throws IOException {
        bytes.mark(hex.length());
        final byte[] first = bytes.readNBytes(hex.length() / 2);
        bytes.reset();
        return HexFormat.of().formatHex(first).equals(hex);
    }
}
