package io.everbook.testkit.bench.support;

import io.everbook.api.EventCursor;
import io.everbook.api.EverbookException;
import io.everbook.protocol.EventHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;

/**
 * Counts the responses of the exchange by the mark on the last event of each record, and checks that no session has a
 * gap in its event numbers.
 */
final class ExchangeResponses {
    private final EventCursor events = new EventCursor();
    private final Int2IntHashMap places = new Int2IntHashMap(-1);
    private final long[] lastNumbers = new long[Script.SESSIONS + 1];

    /** Returns the number of responses that these events complete. */
    int completed(final DirectBuffer buffer, final int offset, final int length) {
        int completed = 0;
        events.wrap(buffer, offset, length);
        while (events.next()) {
            checkNumber(events.header());
            completed += events.header().flags().lastOfRecord() ? 1 : 0;
        }
        return completed;
    }

    private void checkNumber(final EventHeaderDecoder header) {
        final long number = header.eventNumber();
        if (number != 0) {
            final int place = place(header.session());
            if (number != ++lastNumbers[place]) {
                throw new EverbookException("event " + lastNumbers[place] + " of session " + header.session()
                    + " was dropped; received " + number);
            }
        }
    }

    private int place(final int session) {
        final int known = places.get(session);
        if (known >= 0) {
            return known;
        }
        places.put(session, places.size());
        return places.size() - 1;
    }
}
