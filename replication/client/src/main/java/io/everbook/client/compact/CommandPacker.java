package io.everbook.client.compact;

import io.everbook.api.CommandBatchWriter;
import io.everbook.client.connection.Mtu;
import org.agrona.DirectBuffer;

import java.util.function.BooleanSupplier;

/** Packs commands into one cluster message, in the best format that the sites decode. It is not thread safe. */
public final class CommandPacker {
    private final CompactBatch compact = new CompactBatch();
    private final CommandBatchWriter plain;
    private final BooleanSupplier isCompactAllowed;
    private boolean isCompact;

    /** Creates an empty message. The format is chosen whenever a message gets its first command. */
    public CommandPacker(final int partition, final BooleanSupplier isCompactAllowed) {
        plain = new CommandBatchWriter(partition);
        this.isCompactAllowed = isCompactAllowed;
    }

    /** Removes all commands. */
    public void clear() {
        compact.clear();
        plain.clear();
    }

    /** Adds a command. Returns false if it does not fit. */
    public boolean add(final DirectBuffer command, final int offset, final int length) {
        if (count() == 0) {
            isCompact = length <= CompactBatch.MAX_MESSAGE_LENGTH && isCompactAllowed.getAsBoolean();
        }
        return isCompact ? compact.add(command, offset, length)
            : hasPlainRoom(length) && plain.add(command, offset, length);
    }

    private boolean hasPlainRoom(final int length) {
        return plain.count() == 0 || plain.offset() + plain.length() + Long.BYTES + length <= Mtu.BATCH_LENGTH;
    }

    /** Returns the number of commands. */
    public int count() {
        return isCompact ? compact.count() : plain.count();
    }

    /** Returns the buffer that holds the message. */
    public DirectBuffer buffer() {
        return isCompact ? compact.encoded() : plain.buffer();
    }

    /** Returns the offset of the message. */
    public int offset() {
        return isCompact ? 0 : plain.offset();
    }

    /** Returns the length of the message in bytes. */
    public int length() {
        return isCompact ? compact.encodedLength() : plain.length();
    }
}
