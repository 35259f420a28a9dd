package io.everbook.client.compact;

import io.everbook.protocol.CompactBatchEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A list of messages together with its compact encoding. A sender adds messages, and a receiver decodes them.
 *
 * <p>The encoding is the message header of CompactBatch, followed by one item per message. An item begins with a byte
 * that names an earlier message of the same length as its reference, counting from 1. If the byte is 0, an int16 length
 * follows and the reference is all zeros. Then comes the {@link WordDelta} of the message, padded with zeros to a pair
 * of words. A batch never refers to another batch, so any batch may be lost.
 *
 * <p>Batches of commands are stored in the Raft log, so the format and its limits must not change. This class is not
 * thread safe and does not allocate after construction.
 */
public final class CompactBatch {
    /** The value of a Logon's reserved field with which a client asks for compact batches. */
    public static final int REQUEST = CompactBatchEncoder.TEMPLATE_ID;
    /** The maximum number of messages, which bounds the work that one log entry causes. */
    public static final int MAX_COUNT = 64;
    /** The maximum encoded length in bytes, which fills one packet at the default MTU. */
    public static final int MAX_LENGTH = 1_312;
    /** The maximum length of a message in bytes. Such a message always fits into an empty batch. */
    public static final int MAX_MESSAGE_LENGTH = 1_024;

    /** The maximum sum of the messages' padded lengths. */
    private static final int MAX_DECODED_LENGTH = 8_192;
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ZEROS = 0;

    /** Holds the reference of zeros, and then the messages. */
    private final UnsafeBuffer messages = allocate(MAX_MESSAGE_LENGTH + MAX_DECODED_LENGTH);
    private final UnsafeBuffer encoded = allocate(MAX_LENGTH + 1 + Short.BYTES + WordDelta.room(MAX_MESSAGE_LENGTH));
    private final int[] offsets = new int[1 + MAX_COUNT];
    private final int[] lengths = new int[1 + MAX_COUNT];
    private int count;
    private int end;
    private int encodedLength;

    /** Creates an empty batch. */
    public CompactBatch() {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new CompactBatchEncoder().wrapAndApplyHeader(encoded, 0, header);
        header.version(2); // The header is compared whole, so it must not follow later versions of the schema.
        clear();
    }

    private static UnsafeBuffer allocate(final int length) {
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(length, BitUtil.CACHE_LINE_LENGTH));
    }

    /** Removes all messages. */
    public void clear() {
        count = 0;
        end = MAX_MESSAGE_LENGTH;
        encodedLength = HEADER_LENGTH;
    }

    /** Adds a message. Returns false, and changes nothing, if it does not fit. */
    public boolean add(final DirectBuffer message, final int offset, final int length) {
        if (!fits(length)) {
            return false;
        }
        final int padded = padded(length);
        messages.putLong(end + padded - WordDelta.PAIR, 0);
        messages.putLong(end + padded - Long.BYTES, 0);
        messages.putBytes(end, message, offset, length);

        final int reference = newestWith(messages.getLong(end), length);
        int at = encodedLength;
        encoded.putByte(at++, (byte) reference);
        if (reference == ZEROS) {
            encoded.putShort(at, (short) length, LITTLE_ENDIAN);
            at += Short.BYTES;
        }
        return accept(length, WordDelta.encode(messages, end, offsets[reference], padded, encoded, at), MAX_LENGTH);
    }

    private int newestWith(final long messageHeader, final int length) {
        int number = count;
        while (number != ZEROS && (lengths[number] != length || messages.getLong(offsets[number]) != messageHeader)) {
            number--;
        }
        return number;
    }

    /** Replaces the messages with those of an encoded batch. Returns false, and is empty, for any other bytes. */
    public boolean decode(final DirectBuffer batch, final int offset, final int length) {
        clear();
        if (length <= HEADER_LENGTH || length > MAX_LENGTH || batch.getLong(offset) != encoded.getLong(0)) {
            return false;
        }
        encoded.putBytes(0, batch, offset, length);
        while (encodedLength < length) {
            if (!decodeItem(length)) {
                clear();
                return false;
            }
        }
        return true;
    }

    private boolean decodeItem(final int limit) {
        int at = encodedLength;
        final int reference = Byte.toUnsignedInt(encoded.getByte(at++));
        if (reference > count) {
            return false;
        }
        int length = lengths[reference];
        if (reference == ZEROS) {
            length = encoded.getShort(at, LITTLE_ENDIAN);
            at += Short.BYTES;
        }
        return fits(length)
            && accept(length, WordDelta.decode(messages, end, offsets[reference], padded(length), encoded, at), limit);
    }

    private boolean fits(final int length) {
        return count < MAX_COUNT && length > 0 && length <= MAX_MESSAGE_LENGTH && end + length <= messages.capacity();
    }

    private boolean accept(final int length, final int itemEnd, final int limit) {
        if (itemEnd == WordDelta.MALFORMED || itemEnd > limit) {
            return false;
        }
        offsets[++count] = end;
        lengths[count] = length;
        end += padded(length);
        encodedLength = itemEnd;
        return true;
    }

    private static int padded(final int length) {
        return BitUtil.align(length, WordDelta.PAIR);
    }

    /** Returns the number of messages. */
    public int count() {
        return count;
    }

    /** Returns the buffer that holds the messages. */
    public DirectBuffer messages() {
        return messages;
    }

    /** Returns the offset of a message, counting messages from 0. */
    public int offset(final int index) {
        return offsets[1 + index];
    }

    /** Returns the length of a message in bytes, counting messages from 0. */
    public int length(final int index) {
        return lengths[1 + index];
    }

    /** Returns the buffer that holds the encoded batch at offset 0. */
    public DirectBuffer encoded() {
        return encoded;
    }

    /** Returns the length of the encoded batch in bytes. */
    public int encodedLength() {
        return encodedLength;
    }
}
