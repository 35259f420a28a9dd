package io.everbook.embedded;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.journal.RecordView;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/**
 * Hears every event, whatever its kind.
 */
public final class RecordingListener implements InvocationHandler {
    private final Map<Class<?>, Method[]> decoders = new HashMap<>();
    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private final ObjIntConsumer<EventHeaderDecoder> to;

    /**
     * Told of an event.
     */
    @FunctionalInterface
    interface To {
        void event(int template, int session, long number);
    }

    private RecordingListener(final ObjIntConsumer<EventHeaderDecoder> to) {
        this.to = to;
    }

    static EventListener by(final To to) {
        return whole((header, template) -> to.event(template, header.session(), header.eventNumber()));
    }

    /**
     * Hears whole events.
     *
     * @param to takes each one's header, in the buffer that holds all of it, and its template.
     * @return the listener.
     */
    public static EventListener whole(final ObjIntConsumer<EventHeaderDecoder> to) {
        return (EventListener) Proxy.newProxyInstance(
            EventListener.class.getClassLoader(), new Class<?>[] {EventListener.class}, new RecordingListener(to));
    }

    /** Tells the events of a record. */
    static void read(final RecordView record, final EventListener reading) {
        final EventDispatcher dispatcher = new EventDispatcher();
        final MessageHeaderDecoder message = new MessageHeaderDecoder();
        final int end = record.eventsOffset() + record.eventsLength();
        for (int offset = record.eventsOffset(); offset < end;
            offset += MessageHeaderDecoder.ENCODED_LENGTH + message.blockLength()) {
            message.wrap(record.buffer(), offset);
            dispatcher.dispatch(record.buffer(), offset, reading);
        }
    }

    @Override
    public Object invoke(final Object proxy, final Method method, final Object[] arguments)
        throws ReflectiveOperationException {
        if (arguments.length > 1) {
            return null;
        }
        final Object decoder = arguments[0];
        final Method[] parts = decoders.computeIfAbsent(decoder.getClass(), RecordingListener::parts);
        header.wrap((DirectBuffer) parts[0].invoke(decoder), (int) parts[1].invoke(decoder));
        to.accept(header, (int) parts[2].invoke(decoder));
        return null;
    }

    private static Method[] parts(final Class<?> decoder) {
        try {
            return new Method[] {
                decoder.getMethod("buffer"), decoder.getMethod("offset"), decoder.getMethod("sbeTemplateId")};
        } catch (final NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }
}
