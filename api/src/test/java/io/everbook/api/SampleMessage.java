package io.everbook.api;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A message of the schema, every number of which has a value of its own, written and read with the generated codecs. A
 * value depends on the field's place and kind alone; what only fills a message up is zero.
 */
final class SampleMessage {
    private static final String CODECS = MessageHeaderDecoder.class.getPackageName() + '.';
    private static final String OFFSET = "EncodingOffset";
    private static final String HEADER_LENGTH = "HeaderLength";
    /** Added since the bytes were kept, which stay as they are. */
    private static final List<String> LATER_CHOICES =
        List.of("reduceOnly", "follows", "custody", "withdraw", "enrol", "onMark", "onIndex", "prices");

    private SampleMessage() {
    }

    static byte[] encode(final String name) throws ReflectiveOperationException {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4096]);
        final Object encoder = instance(name + "Encoder");
        encoder.getClass().getMethod("wrapAndApplyHeader", MutableDirectBuffer.class, int.class,
            MessageHeaderEncoder.class).invoke(encoder, buffer, 0, new MessageHeaderEncoder());
        fill(encoder, 0);
        for (final String data : variableData(encoder.getClass())) {
            final byte[] text = data.getBytes(StandardCharsets.US_ASCII);
            encoder.getClass().getMethod("put" + capital(data), byte[].class, int.class, int.class)
                .invoke(encoder, text, 0, text.length);
        }
        final int length = (int) encoder.getClass().getMethod("limit").invoke(encoder);
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    /** Every field's value by its path, as today's codecs read it. */
    static Map<String, String> decode(final String name, final byte[] message) throws ReflectiveOperationException {
        final Object decoder = instance(name + "Decoder");
        decoder.getClass().getMethod("wrapAndApplyHeader", DirectBuffer.class, int.class, MessageHeaderDecoder.class)
            .invoke(decoder, new UnsafeBuffer(message), 0, new MessageHeaderDecoder());
        final Map<String, String> values = new LinkedHashMap<>();
        read(decoder, "", values);
        for (final String data : variableData(decoder.getClass())) {
            final byte[] text = new byte[(int) decoder.getClass().getMethod(data + "Length").invoke(decoder)];
            decoder.getClass().getMethod("get" + capital(data), byte[].class, int.class, int.class)
                .invoke(decoder, text, 0, text.length);
            values.put(data, new String(text, StandardCharsets.US_ASCII));
        }
        return values;
    }

    /** The message as the golden files have it: its name, its bytes, and a line for each field. */
    static String text(final String name) throws ReflectiveOperationException {
        final byte[] message = encode(name);
        return name + "\n  " + HexFormat.of().formatHex(message) + '\n' + decode(name, message).entrySet().stream()
            .map(field -> "  " + field.getKey() + ' ' + field.getValue() + '\n').collect(Collectors.joining());
    }

    private static void fill(final Object encoder, final int base) throws ReflectiveOperationException {
        for (final String field : fields(encoder.getClass())) {
            final int place = base + constant(encoder.getClass(), field + OFFSET);
            final Method setter = setter(encoder.getClass(), field);
            if (isArray(encoder.getClass(), field)) {
                fillArray(encoder, field, place);
            } else if (setter != null) {
                setter.invoke(encoder, value(setter.getParameterTypes()[0], encoder.getClass(), field, place));
            } else {
                fillPart(encoder.getClass().getMethod(field).invoke(encoder), place);
            }
        }
    }

    private static void fillArray(final Object encoder, final String field, final int place)
        throws ReflectiveOperationException {
        if (isText(encoder.getClass(), field)) {
            encoder.getClass().getMethod(field, String.class).invoke(encoder, field);
            return;
        }
        final int length = constant(encoder.getClass(), field + "Length");
        final Class<?> type =
            constant(encoder.getClass(), field + "EncodingLength") == length * Long.BYTES ? long.class : int.class;
        for (int i = 0; i < length; i++) {
            encoder.getClass().getMethod(field, int.class, type)
                .invoke(encoder, i, value(type, encoder.getClass(), field, place + i));
        }
    }

    private static void fillPart(final Object part, final int place) throws ReflectiveOperationException {
        for (final Method choice : part.getClass().getMethods()) {
            if (Arrays.equals(choice.getParameterTypes(), new Class<?>[]{boolean.class})
                && !LATER_CHOICES.contains(choice.getName())) {
                choice.invoke(part, true);
            }
        }
        fill(part, place);
    }

    private static Object value(final Class<?> type, final Class<?> codec, final String field, final int place)
        throws ReflectiveOperationException {
        if (type.isEnum()) {
            return type.getEnumConstants()[place % 2];
        }
        if (type == long.class) {
            return 0x0102030405060708L + place;
        }
        if (type == short.class) {
            return (short) (1 + place % 200);
        }
        return constant(codec, field + "EncodingLength") == Short.BYTES ? 0x0102 + place : 0x01020304 + place;
    }

    private static void read(final Object decoder, final String prefix, final Map<String, String> values)
        throws ReflectiveOperationException {
        for (final String field : fields(decoder.getClass())) {
            final Object value = isArray(decoder.getClass(), field) && !isText(decoder.getClass(), field)
                ? readArray(decoder, field)
                : decoder.getClass().getMethod(field).invoke(decoder);
            if (value != null && !fields(value.getClass()).isEmpty()) {
                read(value, prefix + field + '.', values);
            } else {
                values.put(prefix + field, String.valueOf(value));
            }
        }
    }

    private static List<Object> readArray(final Object decoder, final String field)
        throws ReflectiveOperationException {
        final List<Object> values = new ArrayList<>();
        for (int i = 0; i < constant(decoder.getClass(), field + "Length"); i++) {
            values.add(decoder.getClass().getMethod(field, int.class).invoke(decoder, i));
        }
        return values;
    }

    private static boolean isArray(final Class<?> codec, final String field) {
        return Arrays.stream(codec.getMethods()).anyMatch(method -> method.getName().equals(field + "Length"));
    }

    private static boolean isText(final Class<?> codec, final String field) {
        return Arrays.stream(codec.getMethods())
            .anyMatch(method -> method.getName().equals(field + "CharacterEncoding"));
    }

    private static List<String> fields(final Class<?> codec) {
        return Arrays.stream(codec.getMethods())
            .filter(method -> Modifier.isStatic(method.getModifiers()) && method.getName().endsWith(OFFSET))
            .map(method -> method.getName().substring(0, method.getName().length() - OFFSET.length()))
            .filter(field -> !field.matches("(pad|reserved)\\d*"))
            .sorted(Comparator.comparingInt(field -> constant(codec, field + OFFSET))).toList();
    }

    private static List<String> variableData(final Class<?> codec) {
        return Arrays.stream(codec.getMethods()).map(Method::getName).filter(method -> method.endsWith(HEADER_LENGTH))
            .map(method -> method.substring(0, method.length() - HEADER_LENGTH.length()))
            .sorted(Comparator.comparingInt(data -> constant(codec, data + "Id"))).toList();
    }

    private static Method setter(final Class<?> codec, final String field) {
        return Arrays.stream(codec.getMethods())
            .filter(method -> method.getName().equals(field) && method.getParameterCount() == 1)
            .findAny().orElse(null);
    }

    private static int constant(final Class<?> codec, final String name) {
        try {
            return (int) codec.getMethod(name).invoke(null);
        } catch (final ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static Object instance(final String codec) throws ReflectiveOperationException {
        return Class.forName(CODECS + codec).getConstructor().newInstance();
    }

    private static String capital(final String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
