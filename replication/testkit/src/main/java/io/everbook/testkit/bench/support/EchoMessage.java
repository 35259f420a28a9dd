package io.everbook.testkit.bench.support;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * The layout of a request to the echo baseline and of its response. A request has the same length as the command that
 * it replaces.
 * <pre>
 *   0    int32  length of the response        (a command has its message header here)
 *   16   int64  counter, given back         (a command has its number here)
 *
 *   16   int64  counter of the response
 * </pre>
 */
public final class EchoMessage {
    /** The maximum length of a response in bytes. */
    public static final int MAX_ANSWER_LENGTH = 64 * 1024;
    /** The offset of the counter, which is also the offset of a command's number. */
    public static final int COUNTER_OFFSET = 16;
    /** The minimum length of a response in bytes. */
    public static final int MIN_ANSWER_LENGTH = COUNTER_OFFSET + Long.BYTES;

    private EchoMessage() {
    }

    /**
     * {@return the requested response length}
     *
     * @param buffer contains the message.
     * @param offset the offset of the message.
     */
    public static int answerLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Sets the requested response length.
     *
     * @param buffer contains the message.
     * @param offset the offset of the message.
     * @param length the length in bytes.
     */
    public static void answerLength(final MutableDirectBuffer buffer, final int offset, final int length) {
        buffer.putInt(offset, length, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * {@return the message's counter}
     *
     * @param buffer contains the message.
     * @param offset the offset of the message.
     */
    public static long counter(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + COUNTER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Sets the message's counter.
     *
     * @param buffer contains the message.
     * @param offset the offset of the message.
     * @param counter the new value.
     */
    public static void counter(final MutableDirectBuffer buffer, final int offset, final long counter) {
        buffer.putLong(offset + COUNTER_OFFSET, counter, ByteOrder.LITTLE_ENDIAN);
    }
}
