package io.everbook.api;

import io.everbook.protocol.CommandBatchEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Packs several encoded commands into one cluster message, so that they share the cost of transport and consensus. The
 * layout is:
 * <pre>
 *   0     message header of CommandBatch, command header with the partition
 *   48    int64  length of the first command in bytes, little endian
 *   56    the first command, its message header first
 *         zeros up to a multiple of 8, then the next length and command, to the message's end
 * </pre>
 *
 * <p>The commands may belong to different sessions, provided that all of them logged on through the connection that
 * sends the message. The engine decides the commands in order and independently, as if each had been sent alone: a
 * reject does not affect the next command. A single command is sent without batch framing.
 *
 * <p>This class is not thread safe and does not allocate memory after construction.
 */
public final class CommandBatchWriter {
    /** The maximum message length in bytes, which is the payload of one Aeron Cluster packet at the default MTU. */
    public static final int MAX_LENGTH = 1_344;

    static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + CommandBatchEncoder.BLOCK_LENGTH;
    static final int FRAME_HEADER_LENGTH = Long.BYTES;

    private final UnsafeBuffer buffer =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(MAX_LENGTH, BitUtil.CACHE_LINE_LENGTH));
    private int count;
    private int length = HEADER_LENGTH;

    /**
     * Creates an empty batch.
     *
     * @param partition the partition of the commands.
     */
    public CommandBatchWriter(final int partition) {
        new CommandBatchEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .header().partition(partition);
    }

    /** Removes all commands from the batch. */
    public void clear() {
        count = 0;
        length = HEADER_LENGTH;
    }

    /**
     * Copies a command into the batch, unless the message would become too long.
     *
     * @param command the buffer that contains the command.
     * @param offset the offset of the command's message header.
     * @param commandLength the length of the command in bytes, above 0.
     * @return true if the command was added.
     */
    public boolean add(final DirectBuffer command, final int offset, final int commandLength) {
        final int start = length + FRAME_HEADER_LENGTH;
        final int end = BitUtil.align(start + commandLength, Long.BYTES);
        if (end > MAX_LENGTH) {
            return false;
        }
        buffer.putLong(length, commandLength, LITTLE_ENDIAN);
        buffer.putLong(end - Long.BYTES, 0);
        buffer.putBytes(start, command, offset, commandLength);
        length = end;
        count++;
        return true;
    }

    /** {@return the number of commands in the batch} */
    public int count() {
        return count;
    }

    /** {@return the buffer that contains the message, which is always the same instance} */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** {@return the offset of the message in the buffer} */
    public int offset() {
        return count == 1 ? HEADER_LENGTH + FRAME_HEADER_LENGTH : 0;
    }

    /** {@return the length of the message in bytes} */
    public int length() {
        return count == 1 ? (int) buffer.getLong(HEADER_LENGTH, LITTLE_ENDIAN) : length;
    }
}
