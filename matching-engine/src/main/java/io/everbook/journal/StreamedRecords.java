package io.everbook.journal;

import io.everbook.api.EventCursor;
import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import io.everbook.protocol.LogicVersionChangedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;

import java.nio.ByteOrder;

/**
 * Reassembles records from a byte stream, verifies that they continue the journal's checksum chain, and appends them.
 * It is used on the journal writer's thread.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use {@link JournalWriter}
 * instead.
 *
 * @hidden
 */
public final class StreamedRecords {
    private final ExpandableDirectByteBuffer pending = new ExpandableDirectByteBuffer(1 << 16);
    private final RecordHeaderDecoder header = new RecordHeaderDecoder();
    private final EventCursor events = new EventCursor();
    private final LogicVersionChangedDecoder changed = new LogicVersionChangedDecoder();
    private final JournalWriter journal;
    private final String source;
    private int limit;

    /**
     * Creates an assembler that continues after the journal's last record.
     *
     * @param journal the journal to append to.
     * @param source the name of the stream's origin, for error messages.
     */
    public StreamedRecords(final JournalWriter journal, final String source) {
        this.journal = journal;
        this.source = source;
    }

    /**
     * Consumes the next bytes of the stream, which need not be aligned with record boundaries.
     *
     * @param buffer the buffer that holds the bytes.
     * @param offset the offset of the first byte.
     * @param length the number of bytes.
     * @throws EverbookException if a record does not continue the checksum chain.
     */
    public void onPart(final DirectBuffer buffer, final int offset, final int length) {
        pending.putBytes(limit, buffer, offset, length);
        limit += length;
        int position = 0;
        int next = end(position);
        while (next <= limit) {
            append(position, next - position);
            position = next;
            next = end(position);
        }
        if (position > 0) {
            pending.putBytes(0, pending, position, limit - position);
            limit -= position;
        }
    }

    private int end(final int position) {
        if (limit - position < RecordLayout.HEADER_LENGTH) {
            return Integer.MAX_VALUE;
        }
        header.wrap(pending, position);
        return position + RecordLayout.length(header.commandLength(), header.eventsLength())
            + RecordLayout.CHECKSUM_LENGTH;
    }

    private void append(final int position, final int length) {
        final int content = length - RecordLayout.CHECKSUM_LENGTH;
        final long checksum = length < RecordLayout.LENGTH_MIN ? 0
            : pending.getLong(position + content, ByteOrder.LITTLE_ENDIAN);
        if (length < RecordLayout.LENGTH_MIN
            || Xxh64.hash(pending, position, content, journal.chain()) != checksum) {
            throw new EverbookException("the record at sequence " + (journal.lastSequence() + 1) + " of " + source
                + " does not continue the checksum chain in " + journal.directory() + ": compare journals with"
                + " everbook journal diff");
        }
        if (RecordLayout.fault(header, length) == null) {
            reportLogicVersion(position + content);
        }
        journal.append(pending, position, content);
    }

    /** No engine runs here, so the events tell the journal when it may change its format. */
    private void reportLogicVersion(final int end) {
        events.wrap(pending, end - header.eventsLength(), header.eventsLength());
        while (events.next()) {
            final int body = events.offset() + MessageHeaderDecoder.ENCODED_LENGTH;
            if (events.templateId() == changed.sbeTemplateId() && body + changed.sbeBlockLength() <= end) {
                changed.wrap(pending, body, changed.sbeBlockLength(), changed.sbeSchemaVersion());
                journal.onLogicVersion(changed.logicVersion());
            }
        }
    }
}
