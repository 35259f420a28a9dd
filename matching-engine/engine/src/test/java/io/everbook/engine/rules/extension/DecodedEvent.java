package io.everbook.engine.rules.extension;

import io.everbook.api.EventListener;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.ExtensionEventDecoder;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An event of any type, with its header and its fields by name. */
record DecodedEvent(String name, Map<String, Object> fields) {
    private static final Set<String> NO_FIELDS = Set.of("offset", "limit", "encodedLength", "actingVersion");
    private static final ClassValue<List<Method>> GETTERS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(final Class<?> type) {
            return Stream.of(type.getDeclaredMethods())
                .filter(method -> method.getModifiers() == Modifier.PUBLIC && method.getParameterCount() == 0)
                .filter(method -> !NO_FIELDS.contains(method.getName()) && !method.getName().matches("(sbe|pad).*"))
                .filter(method -> method.getReturnType().isPrimitive() || method.getReturnType().isEnum()
                    || Set.of("header", "clientOrderId", "name").contains(method.getName()))
                .toList();
        }
    };

    /** Returns a listener that decodes every event. */
    static EventListener listener(final Consumer<DecodedEvent> consumer) {
        return (EventListener) Proxy.newProxyInstance(
            EventListener.class.getClassLoader(), new Class<?>[] {EventListener.class}, (proxy, method, arguments) -> {
                if (arguments.length == 1) {
                    consumer.accept(of(method.getName().substring("on".length()), arguments[0]));
                }
                return null;
            });
    }

    private static DecodedEvent of(final String name, final Object decoder) throws ReflectiveOperationException {
        final Map<String, Object> fields = new HashMap<>();
        for (final Method getter : GETTERS.get(decoder.getClass())) {
            final Object value = getter.invoke(decoder);
            if (value instanceof EventHeaderDecoder header) {
                fields.putAll(Map.of("session", header.session(), "executionId", header.executionId(),
                    "eventNumber", header.eventNumber(), "terminal", header.flags().terminal(),
                    "last", header.flags().lastOfRecord()));
            } else if (value instanceof ClientOrderIdDecoder id) {
                fields.putAll(Map.of("high", id.high(), "low", id.low()));
            } else {
                fields.put(getter.getName(), value);
            }
        }
        if (decoder instanceof ExtensionEventDecoder event) {
            fields.put("values",
                IntStream.range(0, ExtensionEventDecoder.valuesLength()).mapToObj(event::values).toList());
        }
        return new DecodedEvent(name, fields);
    }

    boolean is(final String other) {
        return name.equals(other);
    }

    boolean has(final String field, final Object value) {
        return value.equals(fields.get(field));
    }

    long number(final String field) {
        return ((Number) fields.get(field)).longValue();
    }

    int id(final String field) {
        return (int) number(field);
    }

    /** Returns the name, and the values of those fields that this event has. */
    String text(final String... shown) {
        return name + Stream.of(shown).filter(fields::containsKey).map(field -> " " + fields.get(field))
            .collect(Collectors.joining());
    }
}
