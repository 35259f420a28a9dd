package io.everbook.history.retention;

import com.google.gson.JsonArray;
import io.everbook.files.AtomicFiles;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Writes the rows of one table as gzip-compressed lines of JSON arrays, of which the first has the column names. Unlike
 * CSV, this keeps NULL apart from empty text, and no spreadsheet evaluates a customer's text.
 */
final class ArchiveFile implements AutoCloseable {
    private static final int BUFFER_LENGTH = 1 << 16;

    private final CRC32C checksum = new CRC32C();
    private final Path file;
    private final Path draft;
    private final String[] columns;
    private final Writer out;
    private long lines;

    /** The export must keep up with the writer. */
    private static final class FastGzip extends GZIPOutputStream {
        private FastGzip(final OutputStream out) throws IOException {
            super(out, BUFFER_LENGTH);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    ArchiveFile(final Path file, final String columns) throws IOException {
        this.file = file;
        this.columns = columns.split(", ");
        draft = file.resolveSibling(file.getFileName() + ".part");
        Files.deleteIfExists(draft);
        out = new BufferedWriter(new OutputStreamWriter(new FastGzip(Files.newOutputStream(draft)), UTF_8));
        final JsonArray names = new JsonArray();
        Stream.of(this.columns).forEach(names::add);
        write(names);
    }

    /** Decimals become strings. SQLite has no type for flags, so they are recognised by their names. */
    void add(final ResultSet row) throws SQLException {
        final JsonArray values = new JsonArray(columns.length);
        for (int i = 0; i < columns.length; i++) {
            final Object value = row.getObject(i + 1);
            if (value != null && columns[i].startsWith("is_")) {
                values.add(row.getBoolean(i + 1));
            } else if (value instanceof BigDecimal amount) {
                values.add(amount.toPlainString());
            } else if (value instanceof Number number) {
                values.add(number);
            } else {
                values.add((String) value);
            }
        }
        write(values);
    }

    private void write(final JsonArray values) {
        final String line = values.toString();
        checksum.update(line.getBytes(UTF_8));
        lines++;
        try {
            out.append(line).append('\n');
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Ends the file, reads it again, and throws unless it has exactly the lines that were written. */
    void verify() throws IOException {
        out.close();
        final CRC32C found = new CRC32C();
        long count = 0;
        try (InputStream bytes = Files.newInputStream(draft); BufferedReader in =
            new BufferedReader(new InputStreamReader(new GZIPInputStream(bytes, BUFFER_LENGTH), UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                found.update(line.getBytes(UTF_8));
                count++;
            }
        }
        if (count != lines || found.getValue() != checksum.getValue()) {
            throw new IOException(draft + " has " + count + " lines that differ from the " + lines + " written");
        }
    }

    /** Makes the verified file durable under its name. */
    void commit() throws IOException {
        AtomicFiles.commit(draft, file);
    }

    @Override
    public void close() throws IOException {
        try (out) {
            Files.deleteIfExists(draft);
        }
    }
}
