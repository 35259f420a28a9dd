package io.everbook.site.access;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a small text file as editors save it: UTF-8, or UTF-16 behind its byte order mark.
 */
public final class SavedText {
    private static final int LENGTH_MAX = 1 << 24;

    private SavedText() {
    }

    /** {@return its text, without a byte order mark} */
    public static String read(final String what, final Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] bytes = in.readNBytes(LENGTH_MAX);
            if (in.read() >= 0) {
                throw new EverbookException("can't read " + what + " " + file + ": it is longer than 16 MiB");
            }
            final boolean isWide = bytes.length > 1 && (bytes[0] | 1) == -1 && (bytes[0] ^ bytes[1]) == 1;
            return (isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).newDecoder()
                .decode(ByteBuffer.wrap(bytes)).toString().replaceFirst("^\uFEFF", "");
        } catch (final CharacterCodingException ex) {
            throw new EverbookException("can't read " + what + " " + file + ": save it as UTF-8", ex);
        } catch (final IOException ex) {
            throw new EverbookException("can't read " + what + " " + file + ": " + ex, ex);
        }
    }

    /** {@return the one line of a file that holds a secret, without the white space around it} */
    public static String secret(final String what, final Path file) {
        final String secret = read(what, file).strip();
        if (!secret.matches("\\p{Print}+")) {
            throw new EverbookException(what + " " + file + " must hold one line of printable ASCII");
        }
        return secret;
    }
}
