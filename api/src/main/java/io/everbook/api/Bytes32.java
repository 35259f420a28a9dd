package io.everbook.api;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.IntToLongFunction;

/**
 * A 32-byte value that the exchange stores but does not interpret, such as a transaction hash, a bank reference or the
 * digest of an address. It is immutable.
 *
 * @param word0 bytes 0 to 7, in little-endian order.
 * @param word1 bytes 8 to 15.
 * @param word2 bytes 16 to 23.
 * @param word3 bytes 24 to 31.
 */
public record Bytes32(long word0, long word1, long word2, long word3) {
    /** The value that means none. */
    public static final Bytes32 ZERO = new Bytes32(0, 0, 0, 0);

    private static final int LENGTH = 32;

    /**
     * {@return the given bytes, padded with zeros}
     *
     * @param bytes at most 32 bytes.
     * @throws EverbookException if there are more.
     */
    public static Bytes32 of(final byte[] bytes) {
        if (bytes.length > LENGTH) {
            throw new EverbookException("a reference or destination can have at most " + LENGTH + " bytes, but has "
                + bytes.length + ": use its SHA-256 digest");
        }
        final ByteBuffer words = ByteBuffer.wrap(Arrays.copyOf(bytes, LENGTH)).order(ByteOrder.LITTLE_ENDIAN);
        return read(index -> words.getLong());
    }

    /**
     * {@return the value that {@link #toString} shows as the given text}
     *
     * @param text up to 32 printable ASCII characters, or 64 hexadecimal digits.
     * @throws EverbookException if the text has neither form.
     */
    public static Bytes32 parse(final String text) {
        return of(text.matches("\\p{XDigit}{64}") ? HexFormat.of().parseHex(text)
            : FieldText.ascii("a reference or destination", text, LENGTH).getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * {@return the value of a message's field}
     *
     * @param words the field's accessor, for example {@code event::reference}.
     */
    public static Bytes32 read(final IntToLongFunction words) {
        return new Bytes32(words.applyAsLong(0), words.applyAsLong(1), words.applyAsLong(2), words.applyAsLong(3));
    }

    /** {@return a copy of the 32 bytes} */
    public byte[] bytes() {
        return ByteBuffer.allocate(LENGTH).order(ByteOrder.LITTLE_ENDIAN)
            .putLong(word0).putLong(word1).putLong(word2).putLong(word3).array();
    }

    /** {@return the text without its padding if it is printable ASCII, and otherwise 64 hexadecimal digits} */
    @Override
    public String toString() {
        final String text = new String(bytes(), StandardCharsets.ISO_8859_1);
        return text.matches("[ -~]*\\x00*") ? text.replace("\0", "") : HexFormat.of().formatHex(bytes());
    }
}
