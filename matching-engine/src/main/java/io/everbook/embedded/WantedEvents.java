package io.everbook.embedded;

import io.everbook.api.EventListener;

import java.lang.reflect.Method;

/**
 * Finds the events for which a class of listeners overrides a method, so that the others need not be decoded. The
 * result has one bit for each template id modulo 64. Ids that share a bit are both delivered, which does no harm.
 */
final class WantedEvents extends ClassValue<Long> {
    private static final WantedEvents BY_CLASS = new WantedEvents();
    private static final long ALL = -1;

    private WantedEvents() {
    }

    static long of(final EventListener listener) {
        return BY_CLASS.get(listener.getClass());
    }

    static boolean includes(final long wanted, final int templateId) {
        return (wanted >>> templateId & 1) != 0;
    }

    @Override
    protected Long computeValue(final Class<?> type) {
        long wanted = 0;
        try {
            for (final Method method : EventListener.class.getMethods()) {
                final Class<?>[] parameters = method.getParameterTypes();
                if (type.getMethod(method.getName(), parameters).getDeclaringClass() != EventListener.class) {
                    // A method without a decoder, such as onCommandDecided, is called for many kinds of events.
                    wanted |= parameters.length == 1 ? 1L << parameters[0].getField("TEMPLATE_ID").getInt(null) : ALL;
                }
            }
        } catch (final ReflectiveOperationException | LinkageError unknown) {
            // A listener may have other methods whose types are not on the class path.
            return ALL;
        }
        return wanted;
    }
}
