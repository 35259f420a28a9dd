package io.everbook.testkit.verify.journal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Writes each line to standard output in one unbuffered write, so that the parent receives it even if this process is
 * killed immediately afterwards.
 */
final class Lines {
    private final FileOutputStream out = new FileOutputStream(FileDescriptor.out);

    void writeLine(final String line) {
        try {
            out.write((line.replace('\n', ' ') + '\n').getBytes(StandardCharsets.UTF_8));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write to standard output", e);
        }
    }
}
