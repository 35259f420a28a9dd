package io.everbook.gateway.state;

import io.everbook.api.EventCursor;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.embedded.CheckedEngine;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Reason;

/**
 * The gateway's own copy of the engine. It executes every command again and compares the result with the record's
 * events. It supplies the state that events do not contain: balances, reserves and keys. It is not thread-safe.
 */
public final class ShadowEngine {
    private final EventCursor cursor = new EventCursor();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandRejectedDecoder rejected = new CommandRejectedDecoder();
    private final CommandRefusedDecoder refused = new CommandRefusedDecoder();
    private final CheckedEngine engine;

    /** Wraps an engine, to which no other caller may apply commands. */
    public ShadowEngine(final MatchingEngine engine) {
        this.engine = new CheckedEngine(engine);
    }

    /** Applies the next record, and throws an {@link EverbookException} if the result differs. */
    public void apply(final JournalRecord record) {
        final String difference = engine.replay(record, isQuarantined(record));
        if (difference != null) {
            throw new EverbookException("the gateway diverged from the exchange at sequence " + record.sequence()
                + " (" + difference + "): restart it with the same build and policies as the sites");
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
