package io.everbook.format;

import org.agrona.UnsafeApi;

/**
 * XORs words of a record with earlier words that are usually equal or close, so that {@link CompactCodec} finds more
 * zeros. The command is predicted from the record header, the first event from both, and each later event from the
 * event before it. A wrong prediction costs only space, so the messages need not be valid.
 *
 * <p>The offsets and constants are part of stored format 2, and must not follow changes of the schema.
 */
final class Predictions {
    /** The schema id and version in a message header. */
    private static final long SCHEMA = 0x0002_4542_0000_0000L;

    private static final int RECORD_SEQUENCE = 0;
    private static final int RECORD_TIME = 16;
    private static final int RECORD_FIRST_EXECUTION_ID = 40;
    private static final int COMMAND = 64;
    private static final int COMMAND_TIME = COMMAND + 8;
    private static final int COMMAND_NUMBER = COMMAND + 16;
    private static final int COMMAND_PREDICTED = 24;

    private static final int EVENT_SEQUENCE = 8;
    private static final int EVENT_TIME = 16;
    private static final int EVENT_EXECUTION_ID = 24;
    private static final int EVENT_PREVIOUS_SEQUENCE = 40;
    private static final int EVENT_COMMAND_NUMBER = 56;
    private static final int EVENT_PREDICTED = 64;

    private Predictions() {
    }

    /**
     * Applies or removes the predictions. It proceeds forwards, so a record can be restored in place.
     *
     * @param record the address from which original words are read.
     * @param target the address of a copy to encode, or the record's own address to decode.
     */
    static void apply(final long record, final long target, final int commandLength, final int eventsLength) {
        if (commandLength < COMMAND_PREDICTED) {
            return;
        }
        xor(target + COMMAND, SCHEMA);
        xor(target + COMMAND_TIME, UnsafeApi.getLong(record + RECORD_TIME));
        if (eventsLength >= EVENT_PREDICTED) {
            final int events = CompactCodec.eventsOffset(commandLength);
            firstEvent(record, target + events);
            laterEvents(record + events, target + events, eventsLength);
        }
    }

    private static void firstEvent(final long record, final long event) {
        final long sequence = UnsafeApi.getLong(record + RECORD_SEQUENCE);
        xor(event, SCHEMA);
        xor(event + EVENT_SEQUENCE, sequence);
        xor(event + EVENT_TIME, UnsafeApi.getLong(record + RECORD_TIME));
        xor(event + EVENT_EXECUTION_ID, UnsafeApi.getLong(record + RECORD_FIRST_EXECUTION_ID));
        xor(event + EVENT_PREVIOUS_SEQUENCE, sequence);
        xor(event + EVENT_COMMAND_NUMBER, UnsafeApi.getLong(record + COMMAND_NUMBER));
    }

    private static void laterEvents(final long events, final long target, final int length) {
        int distance = lengthOf(events);
        int start = distance;
        while (start < length) {
            xor(target + start, UnsafeApi.getLong(events + start - distance));
            final int own = lengthOf(events + start);
            final long end = Math.min(start + Math.min(own, distance), length);
            for (long word = start + Long.BYTES; word != end; word += Long.BYTES) {
                xor(target + word, UnsafeApi.getLong(events + word - distance));
            }
            distance = own;
            start += own;
        }
    }

    /** The message header and its block, rounded down to whole words. */
    private static int lengthOf(final long event) {
        return Long.BYTES + (UnsafeApi.getChar(event) & -Long.BYTES);
    }

    private static void xor(final long address, final long prediction) {
        UnsafeApi.putLong(address, UnsafeApi.getLong(address) ^ prediction);
    }
}
