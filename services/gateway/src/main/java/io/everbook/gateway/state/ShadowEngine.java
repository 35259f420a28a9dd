package io.everbook.gateway.state;

import io.everbook.api.EventCursor;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The gateway's own copy of the engine. It executes every command again and compares the result with the record's
 * events. It supplies the state that events do not contain: balances, reserves and keys. It is used only by the
 * gateway's thread.
 */
final class ShadowEngine {
    private final EventBuffer events = new EventBuffer();
    private final EventCursor cursor = new EventCursor();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandRejectedDecoder rejected = new CommandRejectedDecoder();
    private final CommandRefusedDecoder refused = new CommandRefusedDecoder();
    private final UnsafeBuffer recorded = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer computed = new UnsafeBuffer(0, 0);
    private final MatchingEngine engine;

    ShadowEngine(final MatchingEngine engine) {
        this.engine = engine;
    }

    void apply(final JournalRecord record) {
        if (isQuarantined(record)) {
            engine.quarantine(record.sequence(), record.timeNs(), record.connection(), record.buffer(),
                record.commandOffset(), record.commandLength(), events);
        } else {
            engine.apply(record.sequence(), record.timeNs(), record.connection(), record.buffer(),
                record.commandOffset(), record.commandLength(), events);
        }
        recorded.wrap(record.buffer(), record.eventsOffset(), record.eventsLength());
        computed.wrap(events.buffer(), events.eventsOffset(), events.eventsLength());
        if (!recorded.equals(computed)) {
            throw new EverbookException("the gateway diverged from the exchange at sequence " + record.sequence()
                + ": restart it with the same build and policies as the sites");
        }
    }

    private boolean isQuarantined(final JournalRecord record) {
        boolean found = false;
        for (cursor.wrap(record); cursor.next();) {
            found |= cursor.templateId() == CommandRejectedDecoder.TEMPLATE_ID
                && rejected.wrapAndApplyHeader(cursor.buffer(), cursor.offset(), header).reason() == Reason.QUARANTINED
                || cursor.templateId() == CommandRefusedDecoder.TEMPLATE_ID
                && refused.wrapAndApplyHeader(cursor.buffer(), cursor.offset(), header).reason() == Reason.QUARANTINED;
        }
        return found;
    }
}
