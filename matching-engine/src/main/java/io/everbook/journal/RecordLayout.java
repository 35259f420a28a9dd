package io.everbook.journal;

import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The binary layout of a journal record. All integers are little-endian:
 * <pre>
 *   0                64                  64 + padded               64 + padded + eventsLength
 *   +----------------+-------------------+-------------------------+----------------+
 *   | recordHeader   | command, zeros    | events, back to back    | checksum int64 |
 *   | of the schema  | up to 8           |                         |                |
 *   +----------------+-------------------+-------------------------+----------------+
 * </pre>
 * The header's {@code commandLength} excludes the padding. The checksum is the XXH64 of all preceding bytes of the
 * record, seeded with the previous record's checksum, or with 0 for the first record. Each checksum therefore covers
 * the whole journal up to its record. Readers always return this layout, although a journal file may store the record
 * in a compact form. This class is stateless.
 */
public final class RecordLayout {
    /** The length of the header, in bytes. */
    public static final int HEADER_LENGTH = RecordHeaderDecoder.ENCODED_LENGTH;
    /** The length of the checksum, in bytes. */
    public static final int CHECKSUM_LENGTH = Long.BYTES;
    /** The maximum length of the command in a record, in bytes. */
    public static final int MAX_COMMAND_LENGTH = 1032;
    static final int LENGTH_MIN = HEADER_LENGTH + CHECKSUM_LENGTH;

    private RecordLayout() {
    }

    /**
     * Returns the space that a command occupies in a record.
     *
     * @param commandLength the command's length in bytes.
     * @return the length rounded up to a multiple of 8.
     */
    public static int paddedLength(final int commandLength) {
        return BitUtil.align(commandLength, Long.BYTES);
    }

    /**
     * Returns the length of a record without its checksum.
     *
     * @param commandLength the command's length in bytes, without padding.
     * @param eventsLength the total length of the events in bytes.
     * @return the length in bytes.
     */
    public static int length(final int commandLength, final int eventsLength) {
        return HEADER_LENGTH + paddedLength(commandLength) + eventsLength;
    }

    /**
     * Writes a command and its zero padding after a record header.
     *
     * @param record the buffer to write into.
     * @param offset the offset of the record header.
     * @param command the buffer that holds the command.
     * @param commandOffset the offset of the command's first byte.
     * @param commandLength the command's length in bytes.
     */
    public static void putCommand(
        final MutableDirectBuffer record,
        final int offset,
        final DirectBuffer command,
        final int commandOffset,
        final int commandLength) {
        final int start = offset + HEADER_LENGTH;
        record.putBytes(start, command, commandOffset, commandLength);
        for (int i = commandLength; i < paddedLength(commandLength); i++) {
            record.putByte(start + i, (byte) 0);
        }
    }

    static String fault(final RecordHeaderDecoder header, final int length) {
        final int commandLength = header.commandLength();
        final int eventsLength = header.eventsLength();
        String fault = null;
        if (commandLength < 0 || commandLength > MAX_COMMAND_LENGTH) {
            fault = "commandLength reads " + commandLength;
        } else if (eventsLength < 0 || length(commandLength, 0) + (long) eventsLength + CHECKSUM_LENGTH != length) {
            fault = "eventsLength reads " + eventsLength + " and commandLength " + commandLength
                + " in a record of " + length + " bytes";
        }
        return fault;
    }
}
