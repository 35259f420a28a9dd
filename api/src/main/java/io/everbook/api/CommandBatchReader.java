package io.everbook.api;

import io.everbook.protocol.CommandBatchDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

import static io.everbook.api.CommandBatchWriter.FRAME_HEADER_LENGTH;
import static io.everbook.api.CommandBatchWriter.HEADER_LENGTH;
import static io.everbook.api.CommandBatchWriter.MAX_LENGTH;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Iterates over the commands in a message, which is either a batch written by {@link CommandBatchWriter} or a single
 * command. The reader does not decode the commands.
 *
 * <p>If the frames of a batch do not fill the message exactly, the batch is not split. It is returned as a single
 * command, which the engine rejects because of its unknown template.
 *
 * <p>This class is not thread safe and does not allocate memory.
 */
public final class CommandBatchReader {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private DirectBuffer buffer;
    private int next;
    private int end;
    private int offset;
    private int length;
    private boolean framed;

    /**
     * Creates a reader.
     */
    public CommandBatchReader() {
    }

    /**
     * Positions the reader before the first command of a message.
     *
     * @param message the buffer that contains the message.
     * @param messageOffset the offset of the message.
     * @param messageLength the length of the message in bytes.
     * @return this.
     */
    public CommandBatchReader wrap(final DirectBuffer message, final int messageOffset, final int messageLength) {
        buffer = message;
        end = messageOffset + messageLength;
        framed = isBatch(messageOffset, messageLength);
        next = framed ? messageOffset + HEADER_LENGTH : messageOffset;
        return this;
    }

    /**
     * Moves to the next command.
     *
     * @return false if there is none.
     */
    public boolean next() {
        if (framed) {
            return next < end && readFrame();
        }
        if (next > end) {
            return false;
        }
        offset = next;
        length = end - next;
        next = end + 1;
        return true;
    }

    /** {@return the offset of the current command in the message's buffer} */
    public int offset() {
        return offset;
    }

    /** {@return the length of the current command in bytes, which is 0 for an empty message} */
    public int length() {
        return length;
    }

    private boolean isBatch(final int messageOffset, final int messageLength) {
        if (messageLength <= HEADER_LENGTH || messageLength > MAX_LENGTH) {
            return false;
        }
        messageHeader.wrap(buffer, messageOffset);
        return messageHeader.templateId() == CommandBatchDecoder.TEMPLATE_ID
            && messageHeader.schemaId() == CommandBatchDecoder.SCHEMA_ID
            && messageHeader.version() <= CommandBatchDecoder.SCHEMA_VERSION
            && messageHeader.blockLength() == CommandBatchDecoder.BLOCK_LENGTH
            && isFilledByFrames(messageOffset + HEADER_LENGTH);
    }

    private boolean isFilledByFrames(final int first) {
        next = first;
        while (next < end) {
            if (!readFrame()) {
                return false;
            }
        }
        return next == end;
    }

    private boolean readFrame() {
        offset = next + FRAME_HEADER_LENGTH;
        if (offset >= end) {
            return false;
        }
        final long commandLength = buffer.getLong(next, LITTLE_ENDIAN);
        if (commandLength < 1 || commandLength > end - offset) {
            return false;
        }
        length = (int) commandLength;
        next = offset + BitUtil.align(length, Long.BYTES);
        return true;
    }
}
