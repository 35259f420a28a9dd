package io.everbook.client.compact;

import io.everbook.api.CommandBatchReader;
import io.everbook.api.internal.Feature;
import org.agrona.DirectBuffer;

/**
 * Iterates over the commands in a log entry of any format. A compact batch that is malformed, or that precedes its
 * logic version, is returned as one command, which the engine refuses. Sites of earlier releases do the same, so all
 * sites write the same records. This class is not thread safe.
 */
public final class CommandUnpacker {
    private final CompactBatch compact = new CompactBatch();
    private final CommandBatchReader plain = new CommandBatchReader();
    private DirectBuffer buffer;
    private boolean isCompact;
    private int entryOffset;
    private int entryLength;
    private int index;

    /** Creates an iterator. */
    public CommandUnpacker() {
    }

    /** Positions the iterator before the first command of an entry. */
    public void wrap(final DirectBuffer entry, final int offset, final int length, final int logicVersion) {
        isCompact = Feature.COMPACT_BATCHES.isIn(logicVersion) && compact.decode(entry, offset, length);
        buffer = isCompact ? compact.messages() : entry;
        entryOffset = offset;
        entryLength = length;
        rewind();
    }

    /** Positions the iterator before the first command again, without decoding the entry again. */
    public void rewind() {
        index = -1;
        if (!isCompact) {
            plain.wrap(buffer, entryOffset, entryLength);
        }
    }

    /** Moves to the next command. Returns false at the end. */
    public boolean next() {
        return isCompact ? ++index < compact.count() : plain.next();
    }

    /** Returns whether the entry holds more than one command. Call it only before the first command. */
    public boolean hasSeveral() {
        final boolean several = next() && next();
        rewind();
        return several;
    }

    /** Returns the buffer that holds the command. */
    public DirectBuffer buffer() {
        return buffer;
    }

    public int offset() {
        return isCompact ? compact.offset(index) : plain.offset();
    }

    /** Returns the length of the command in bytes. */
    public int length() {
        return isCompact ? compact.length(index) : plain.length();
    }
}
