package io.everbook.client.compact;

import io.everbook.format.CompactCodec;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CompactRecordsDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.TestRequestDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Converts the entries of a CompactRecords message. It is not thread-safe, and does not allocate. */
public final class CompactRecords {
    /** The value of a TestRequest's reserved field with which a reader asks for this message. */
    public static final int REQUEST = CompactRecordsDecoder.TEMPLATE_ID;
    /** The maximum length of a message with live records, in either form. */
    public static final int MAX_LENGTH = 16 * 1_024;

    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    private final CompactCodec codec = new CompactCodec();
    /** The codec needs off-heap memory. */
    private final UnsafeBuffer copy = new UnsafeBuffer(ByteBuffer.allocateDirect(MAX_LENGTH));

    /** Receives a record, which is valid only during the call. */
    @FunctionalInterface
    public interface Handler {
        void onRecord(DirectBuffer buffer, int offset, int length);
    }

    /** Returns whether a command is a reader's request for this message. */
    public static boolean isRequest(final DirectBuffer command, final int offset, final int length) {
        return length == BLOCK + TestRequestDecoder.BLOCK_LENGTH
            && command.getChar(offset + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN)
                == TestRequestDecoder.TEMPLATE_ID
            && command.getChar(offset + BLOCK + CommandHeaderDecoder.reservedEncodingOffset(), LITTLE_ENDIAN)
                == REQUEST;
    }

    /**
     * Writes the entry of a record that begins an off-heap buffer. The entry is at most four bytes longer.
     *
     * @return the entry's length.
     */
    public int pack(final UnsafeBuffer record, final int length, final UnsafeBuffer to, final int offset) {
        final int compact = codec.compactByShape(record.addressOffset(), length);
        final int stored = compact == CompactCodec.NONE ? length : compact;
        to.putInt(offset, stored, LITTLE_ENDIAN);
        to.putBytes(offset + Integer.BYTES, compact == CompactCodec.NONE ? record : codec.result(), 0, stored);
        return Integer.BYTES + stored;
    }

    /** Passes on the records of some entries, up to the first malformed one. */
    public void unpack(final DirectBuffer entries, final int offset, final int length, final Handler handler) {
        final int end = Math.min(length, MAX_LENGTH);
        copy.putBytes(0, entries, offset, end);
        for (int at = Integer.BYTES, stored; at < end; at += stored + Integer.BYTES) {
            stored = copy.getInt(at - Integer.BYTES, LITTLE_ENDIAN);
            if (stored < CompactCodec.MIN_STORED_LENGTH || stored > end - at || !expand(at, stored, handler)) {
                return;
            }
        }
    }

    private boolean expand(final int offset, final int stored, final Handler handler) {
        final long address = copy.addressOffset() + offset;
        if (CompactCodec.format(address, stored) == CompactCodec.PLAIN) {
            handler.onRecord(copy, offset, stored);
            return true;
        }
        final int length = codec.expand(address, stored);
        if (length != CompactCodec.NONE) {
            handler.onRecord(codec.result(), 0, length);
        }
        return length != CompactCodec.NONE;
    }
}
