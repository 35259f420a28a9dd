package io.everbook.testkit.verify.money;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Reads the files of exported partitions as the manual describes them, without the writer's code. */
record HistoryArchive(Path directory) {
    /** Returns a table's rows from all partitions, as objects with the names of the columns. */
    JsonArray rows(final HistoryTable table) {
        final JsonArray rows = new JsonArray();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(each -> each.endsWith(table + ".jsonl.gz")).toList()) {
                read(file, rows);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return rows;
    }

    private static void read(final Path file, final JsonArray rows) throws IOException {
        try (InputStream bytes = Files.newInputStream(file); BufferedReader in =
            new BufferedReader(new InputStreamReader(new GZIPInputStream(bytes), StandardCharsets.UTF_8))) {
            final JsonArray names = JsonParser.parseString(in.readLine()).getAsJsonArray();
            in.lines().map(line -> JsonParser.parseString(line).getAsJsonArray()).forEach(values -> {
                final JsonObject row = new JsonObject();
                for (int i = 0; i < names.size(); i++) {
                    row.add(names.get(i).getAsString(), values.get(i));
                }
                rows.add(row);
            });
        }
    }
}
