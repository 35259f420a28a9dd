package io.everbook.testkit.bench.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.client.connection.Mtu;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Packs requests to the echo, or its responses, into messages of one frame. An entry is as long as the uncompressed
 * command or events that it stands for, and has no further framing. Not thread-safe.
 *
 * <pre>
 * 0  int32  length of the entry
 * 4  int32  length of the requested response
 * 8  int64  number of the request
 * </pre>
 */
final class EchoBatch {
    private static final int CAPACITY = 64 * 1024;
    private final UnsafeBuffer buffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(CAPACITY, Long.BYTES));
    private final int maxLength;
    private int length;

    EchoBatch(final int mtu) {
        maxLength = Mtu.frameLength(mtu) - DataHeaderFlyweight.HEADER_LENGTH - AeronCluster.SESSION_HEADER_LENGTH;
    }

    static int entryLength(final DirectBuffer message, final int offset) {
        return message.getInt(offset);
    }

    static int responseLength(final DirectBuffer message, final int offset) {
        return message.getInt(offset + Integer.BYTES);
    }

    static long number(final DirectBuffer message, final int offset) {
        return message.getLong(offset + Long.BYTES);
    }

    /** An entry that exceeds a frame is sent alone, in fragments. */
    boolean fits(final int entryLength) {
        return length == 0 || length + entryLength <= maxLength;
    }

    void add(final int entryLength, final int responseLength, final long number) {
        buffer.putInt(length, entryLength);
        buffer.putInt(length + Integer.BYTES, responseLength);
        buffer.putLong(length + Long.BYTES, number);
        length += entryLength;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int length() {
        return length;
    }

    void clear() {
        length = 0;
    }
}
