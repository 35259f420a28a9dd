package io.everbook.embedded;

import io.everbook.api.EventCursor;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.engine.EventBuffer;
import io.everbook.journal.JournalReader;
import io.everbook.journal.SessionEventReader;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;

import java.nio.file.Path;

/** Logs sessions on and replays the events that they missed. It is used on the exchange's thread. */
final class LogonHandler {
    private final ExchangeOperations operations;
    private final ExchangeCore core;
    private final Path journal;
    private final EventCursor cursor = new EventCursor();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LogonAcceptedDecoder accepted = new LogonAcceptedDecoder();

    LogonHandler(final ExchangeOperations operations, final ExchangeCore core, final Path journal) {
        this.operations = operations;
        this.core = core;
        this.journal = journal;
    }

    EmbeddedSession logon(final int session, final long lastEventSeen, final EventListener listener) {
        final int participant = core.engine().participantOf(session);
        if (participant == 0) {
            throw new EverbookException("there is no session " + session);
        }
        if (core.delivery().find(session) != null) {
            core.disconnect(core.delivery().find(session));
        }
        final long connection = core.engine().sequence() + 1;
        final EventBuffer events = core.logon(session, participant, connection);
        final int offset = findAccepted(events);
        core.delivery().deliver(events.buffer(), events.eventsOffset(), events.eventsLength(), null);
        if (offset < 0) {
            throw new EverbookException("the logon of session " + session + " was refused: the engine's limit of open"
                + " connections is reached (maxConnections); increase it with the command RaiseLimits");
        }
        accepted.wrapAndApplyHeader(events.buffer(), offset, header);
        final EmbeddedSession logged = new EmbeddedSession(
            operations, listener, session, connection, accepted.window(), accepted.lastCommandNumber());
        core.delivery().add(logged);
        catchUp(logged, events, offset, lastEventSeen);
        return logged;
    }

    /** Finds LogonAccepted, which events of due work may precede. Returns -1 if the logon was refused. */
    private int findAccepted(final EventBuffer events) {
        cursor.wrap(events.buffer(), events.eventsOffset(), events.eventsLength());
        while (cursor.next()) {
            if (cursor.templateId() == LogonAcceptedDecoder.TEMPLATE_ID) {
                return cursor.offset();
            }
        }
        return -1;
    }

    private void catchUp(
        final EmbeddedSession session, final EventBuffer events, final int offset, final long lastEventSeen) {
        final boolean missed = lastEventSeen < accepted.lastEventNumber();
        final long lastSequence = accepted.lastEventSequence();
        core.delivery().deliverTo(events.buffer(), offset, session.listener());
        if (missed) {
            replayMissed(session, lastEventSeen + 1, lastSequence);
        }
    }

    private void replayMissed(final EmbeddedSession session, final long fromEvent, final long toSequence) {
        try (JournalReader reader = JournalReader.open(journal)) {
            new SessionEventReader(reader).read(session.session(), fromEvent, toSequence,
                (events, offset, length) -> core.delivery().deliverTo(events, offset, session.listener()));
        }
    }
}
