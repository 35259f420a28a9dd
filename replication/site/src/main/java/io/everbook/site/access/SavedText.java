package io.everbook.site.access;

import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads a small text file in the encodings that editors use: UTF-8, or UTF-16 with a byte order mark. Thread safe. */
public final class SavedText {
    private static final Log LOGGER = Log.of(SavedText.class);
    private static final int LENGTH_MAX = 1 << 24;
    /** Also the spaces that come with text from a web page, and the mark of a file that was appended to another. */
    private static final String BLANK = "[\\h\\u200B\\uFEFF]";
    private static final Pattern MARGINS = Pattern.compile("(?m)^" + BLANK + "++|(?<!" + BLANK + ")" + BLANK + "++$");
    /** A command may read its file several times. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();
    private static final Pattern QUOTED = Pattern.compile("[\"'\\u201C\\u2018].*[\"'\\u201D\\u2019]");
    private static final Pattern COMMENTED = Pattern.compile("(^|\\h)#\\h");

    private SavedText() {
    }

    /** {@return its text, without a byte order mark} */
    public static String read(final String what, final Path file) {
        // The wrapper hides the stream's own readNBytes, which seeks on some JDKs and so fails for a pipe.
        try (InputStream in = new FilterInputStream(Files.newInputStream(file)) { }) {
            final byte[] bytes = in.readNBytes(LENGTH_MAX);
            if (in.read() >= 0) {
                throw new IllegalArgumentException("it is longer than 16 MiB");
            }
            return decode(bytes).replaceFirst("^\uFEFF", "");
        } catch (final IllegalArgumentException ex) {
            throw unreadable(what, file, ex.getMessage(), ex);
        } catch (final IOException ex) {
            throw unreadable(what, file, ex.toString(), ex);
        }
    }

    /** {@return the one line of a file that holds a secret, without the white space around it} */
    public static String secret(final String what, final Path file) {
        final String secret = read(what, file).strip();
        if (!secret.matches("\\p{Print}+")) {
            throw new EverbookException(what + " " + file + " must contain one line of printable ASCII");
        }
        return secret;
    }

    /**
     * {@return the trimmed keys and values of a properties file} Likely mistakes cause a warning: a key with two
     * values, a quoted value, or a comment after a value. They are not errors, because earlier releases accepted them.
     */
    public static Properties properties(final String what, final Path file) {
        return properties(what, file, doubt -> {
            if (WARNED.add(file + ": " + doubt)) {
                LOGGER.warn(file + ": " + doubt);
            }
        });
    }

    static Properties properties(final String what, final Path file, final Consumer<String> doubts) {
        final Properties properties = new Properties();
        try {
            forEach(trim(read(what, file)), (key, value) -> doubts(key, value, properties.setProperty(key, value))
                .forEach(doubts));
            return properties;
        } catch (final IOException | IllegalArgumentException ex) {
            throw unreadable(what, file, ex.getMessage(), ex);
        }
    }

    private static void forEach(final String text, final BiConsumer<String, String> entries) throws IOException {
        new Properties() {
            private static final long serialVersionUID = 1;

            @Override
            public Object put(final Object key, final Object value) {
                entries.accept(trim((String) key), trim((String) value).strip());
                return null;
            }
        }.load(new StringReader(text));
    }

    /** Warnings never show a value, since it may be a secret. Secrets may contain quotes and comment characters. */
    private static List<String> doubts(final String key, final String value, final Object earlier) {
        final List<String> doubts = new ArrayList<>();
        final boolean isSecret = key.matches(".*\\.secret(Also)?");
        if (earlier != null && !earlier.equals(value)) {
            doubts.add(key + " is set twice; the last value is used");
        }
        if (isSecret && !StandardCharsets.US_ASCII.newEncoder().canEncode(value)) {
            doubts.add(key + " has characters outside ASCII; each is treated as '?'");
        }
        if (!isSecret && COMMENTED.matcher(value).find()) {
            doubts.add(key + " is followed by a comment, which is treated as part of the value");
        }
        if (!isSecret && QUOTED.matcher(value).matches()) {
            doubts.add(key + " has its value in quotes, which are treated as part of the value");
        }
        return doubts;
    }

    private static String trim(final String text) {
        return MARGINS.matcher(text).replaceAll("");
    }

    private static String decode(final byte[] bytes) {
        final boolean isWide = bytes.length > 1 && (bytes[0] | 1) == -1 && (bytes[0] ^ bytes[1]) == 1;
        final Charset charset = isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        final String lenient = new String(bytes, charset);
        require(lenient.indexOf(0) < 0, "it contains zero bytes, so it is damaged or its encoding is UTF-32, or UTF-16"
            + " without a byte order mark; save it as UTF-8");
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (final CharacterCodingException ex) {
            final long line = lenient.substring(0, lenient.indexOf('\uFFFD') + 1).lines().count();
            throw new IllegalArgumentException("line " + line + " is not valid " + charset + " (its encoding may be"
                + " Latin-1 or Windows-1252); save it as UTF-8", ex);
        }
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static EverbookException unreadable(
        final String what, final Path file, final String why, final Exception cause) {
        return new EverbookException("cannot read " + what + " " + file + ": " + why, cause);
    }
}
