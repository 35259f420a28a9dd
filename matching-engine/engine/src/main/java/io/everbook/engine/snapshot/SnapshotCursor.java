package io.everbook.engine.snapshot;

import io.everbook.api.EverbookException;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Iterates over a snapshot's records, checks that each has the expected type, and identifies the record in errors. */
public final class SnapshotCursor {
    private final BooleanSupplier source;
    private final Supplier<DirectBuffer> buffer;
    private final IntSupplier offset;
    private final IntSupplier length;
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private String name = "beginning";
    private long count;

    /**
     * Creates a cursor over a source that advances to its next record and then supplies that record's buffer and
     * position.
     */
    public SnapshotCursor(
        final BooleanSupplier source,
        final Supplier<DirectBuffer> buffer,
        final IntSupplier offset,
        final IntSupplier length) {
        this.source = source;
        this.buffer = buffer;
        this.offset = offset;
        this.length = length;
    }

    /** Moves to the next record, which must be of this template; its block begins at {@link #blockOffset()}. */
    void next(final String name, final int templateId, final int blockLength) {
        this.name = name;
        count++;
        check(source.getAsBoolean(), "the snapshot ends before it");
        check(length.getAsInt() == MessageHeaderDecoder.ENCODED_LENGTH + blockLength, "its length is wrong");
        messageHeader.wrap(buffer.get(), offset.getAsInt());
        check(messageHeader.schemaId() == MessageHeaderDecoder.SCHEMA_ID, "its schema id does not match");
        check(messageHeader.version() == MessageHeaderDecoder.SCHEMA_VERSION, "its schema version does not match");
        check(messageHeader.templateId() == templateId, "a record of another type was found");
        check(messageHeader.blockLength() == blockLength, "its block length is wrong");
    }

    void end() {
        check(!source.getAsBoolean(), "more records follow it");
    }

    DirectBuffer buffer() {
        return buffer.get();
    }

    int blockOffset() {
        return offset.getAsInt() + MessageHeaderDecoder.ENCODED_LENGTH;
    }

    void check(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(
                "snapshot record " + count + " (" + name + "): " + otherwise + "; use an older snapshot");
        }
    }
}
