package io.everbook.embedded;

import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.ObjectTable;
import io.everbook.protocol.EventHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

/**
 * Delivers a record's events to their listeners, on the exchange's thread. If listeners throw, the remaining listeners
 * are still called. The first exception is thrown afterwards, with the others suppressed.
 */
final class EventDelivery {
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final EventCursor cursor = new EventCursor();
    private final IdIndex places = new IdIndex();
    /** Every session that has logged on keeps its place, which holds null while it is logged off. */
    private final ObjectTable<EmbeddedSession> sessions = new ObjectTable<>();
    private final EventListener everyone;
    private Throwable thrown;

    EventDelivery(final EventListener everyone) {
        this.everyone = everyone;
    }

    EmbeddedSession find(final int session) {
        final int place = places.find(session);
        return place == IdIndex.MISSING ? null : sessions.get(place);
    }

    void add(final EmbeddedSession session) {
        if (places.find(session.session()) == IdIndex.MISSING) {
            places.put(session.session(), sessions.size());
        }
        sessions.set(places.find(session.session()), session);
    }

    void remove(final EmbeddedSession session) {
        sessions.set(places.find(session.session()), null);
    }

    void detachAll() {
        for (int place = 0; place < sessions.size(); place++) {
            if (sessions.get(place) != null) {
                sessions.get(place).detach();
                sessions.set(place, null);
            }
        }
    }

    /**
     * Delivers events to their sessions. Call {@link #throwIfAnyThrew()} afterwards.
     *
     * @param sender the session that sent the command and receives its signals, or null.
     */
    void deliver(final DirectBuffer events, final int offset, final int length, final EmbeddedSession sender) {
        cursor.wrap(events, offset, length);
        while (cursor.next()) {
            deliver(events, cursor.offset(), sender);
        }
        if (sender != null) {
            sender.onDelivered();
        }
    }

    private void deliver(final DirectBuffer buffer, final int offset, final EmbeddedSession sender) {
        final EmbeddedSession receiver = receiver(cursor.header(), sender);
        if (everyone != EmbeddedConfig.NO_LISTENER) {
            deliverTo(buffer, offset, everyone);
        }
        if (receiver != null) {
            deliverTo(buffer, offset, receiver.listener());
            if (receiver == sender && sender.submitter() != null) {
                deliverTo(buffer, offset, sender.submitter().collector());
            }
        }
    }

    /** Signals go to the sender. So do most events, which therefore need no lookup. */
    private EmbeddedSession receiver(final EventHeaderDecoder header, final EmbeddedSession sender) {
        final boolean isOwn = sender != null && header.session() == sender.session() && !sender.isClosed();
        return isOwn || header.eventNumber() == 0 ? sender : find(header.session());
    }

    /** Delivers one event to one listener. Call {@link #throwIfAnyThrew()} after the last. */
    void deliverTo(final DirectBuffer buffer, final int offset, final EventListener listener) {
        try {
            dispatcher.dispatch(buffer, offset, listener);
        } catch (final Throwable t) {
            throwLater(t);
        }
    }

    void throwLater(final Throwable t) {
        if (thrown == null) {
            thrown = t;
        } else if (thrown != t) {
            thrown.addSuppressed(t);
        }
    }

    void throwIfAnyThrew() {
        if (thrown != null) {
            final Throwable first = thrown;
            thrown = null;
            LangUtil.rethrowUnchecked(first);
        }
    }
}
