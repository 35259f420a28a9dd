package io.everbook.testkit.verify.money;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A durable file of comma-separated rows, which one process appends to and others read. Not thread-safe. */
final class BankFile {
    private final List<String[]> rows = new ArrayList<>();
    private final Path file;
    private long position;

    BankFile(final Path file) {
        this.file = file;
    }

    void append(final Object... fields) {
        try {
            Files.writeString(file, Stream.of(fields).map(String::valueOf).collect(Collectors.joining(",", "", "\n")),
                StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot append to " + file, e);
        }
    }

    /** Returns all rows, except one that is still being written. */
    List<String[]> rows() {
        if (file.toFile().length() > position) {
            try (InputStream input = Files.newInputStream(file)) {
                input.skipNBytes(position);
                final String text = new String(input.readAllBytes(), StandardCharsets.US_ASCII);
                final int length = text.lastIndexOf('\n') + 1;
                text.substring(0, length).lines().forEach(line -> rows.add(line.split(",")));
                position += length;
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot read " + file, e);
            }
        }
        return rows;
    }
}
