package io.everbook.api;

import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

/**
 * Iterates over consecutive encoded events, such as those of a journal record. The cursor does not validate their
 * lengths, so the events must have been written by an engine. This class is not thread safe and does not allocate
 * memory.
 */
public final class EventCursor {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private DirectBuffer buffer;
    private int next;
    private int end;
    private int offset;

    /**
     * Creates a cursor without events.
     */
    public EventCursor() {
    }

    /**
     * Positions the cursor before the first event.
     *
     * @param events the buffer that contains the events.
     * @param eventsOffset the offset of the first event's message header.
     * @param eventsLength the total length of the events in bytes.
     * @return this.
     */
    public EventCursor wrap(final DirectBuffer events, final int eventsOffset, final int eventsLength) {
        buffer = events;
        next = eventsOffset;
        end = eventsOffset + eventsLength;
        return this;
    }

    /**
     * Positions the cursor before the first event of a record.
     *
     * @param record the record to read.
     * @return this.
     */
    public EventCursor wrap(final JournalRecord record) {
        return wrap(record.buffer(), record.eventsOffset(), record.eventsLength());
    }

    /**
     * Moves to the next event.
     *
     * @return false if there is none.
     */
    public boolean next() {
        if (next >= end) {
            return false;
        }
        offset = next;
        messageHeader.wrap(buffer, offset);
        header.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        next = offset + length();
        return true;
    }

    /** {@return the SBE template id of the current event} */
    public int templateId() {
        return messageHeader.templateId();
    }

    /** {@return the common header of the current event, which is valid until the cursor moves} */
    public EventHeaderDecoder header() {
        return header;
    }

    /** {@return the buffer that contains the current event} */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** {@return the offset of the current event's message header} */
    public int offset() {
        return offset;
    }

    /** {@return the event's length in bytes, message header included} */
    public int length() {
        return MessageHeaderDecoder.ENCODED_LENGTH + messageHeader.blockLength();
    }
}
