package io.everbook.venue;

import io.everbook.api.EverbookException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads text as editors save it. A legacy code page is harmless in a comment, and is refused in a name. */
final class TextFiles {
    private TextFiles() {
    }

    static String read(final Path file) {
        try {
            final byte[] bytes = Files.readAllBytes(file);
            return new String(bytes, charset(bytes)).replace("\uFEFF", "");
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + file + ": "
                + (ex instanceof NoSuchFileException ? "no such file" : ex));
        }
    }

    private static Charset charset(final byte[] bytes) {
        if (bytes.length > 1 && (bytes[0] == (byte) 0xFF || bytes[1] == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return bytes.length > 1 && (bytes[0] == (byte) 0xFE || bytes[0] == 0)
            ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }
}
