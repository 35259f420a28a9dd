package io.everbook.cli.journal;

import io.everbook.api.Bytes32;
import org.agrona.DirectBuffer;
import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Encoding;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.otf.AbstractTokenListener;
import uk.co.real_logic.sbe.otf.Types;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Collects the fields of a message during decoding. Numbers become Long, text and enum values become String, bit sets
 * become lists of names, composites become maps, and null values become null. An unknown enum or bit set value stays a
 * number. A field that is newer than the message's version is omitted.
 */
final class FieldCollector extends AbstractTokenListener {
    /** The types that are shown as {@link Bytes32} text. A member of a composite is a type of its own. */
    private static final Set<String> BYTES_32 = Set.of("bytes32", "destination");

    private final Deque<Map<String, Object>> open = new ArrayDeque<>();
    private Map<String, Object> message;

    @Override
    public void onBeginMessage(final Token token) {
        message = new LinkedHashMap<>();
        open.clear();
        open.push(message);
    }

    /** Returns the fields of the last decoded message by name, in schema order. */
    Map<String, Object> fields() {
        return message;
    }

    @Override
    public void onBeginComposite(
        final Token field, final List<Token> tokens, final int fromIndex, final int toIndex) {
        final Map<String, Object> composite = new LinkedHashMap<>();
        put(field, composite);
        open.push(composite);
    }

    @Override
    public void onEndComposite(final Token field, final List<Token> tokens, final int fromIndex, final int toIndex) {
        open.pop();
    }

    @Override
    public void onEncoding(
        final Token field, final DirectBuffer buffer, final int index, final Token type, final int version) {
        if (field.version() > version) {
            return;
        }
        final Encoding encoding = type.encoding();
        if (encoding.primitiveType() == PrimitiveType.CHAR) {
            put(field, buffer.getStringWithoutLengthUtf8(index, type.arrayLength()).trim());
            return;
        }
        if (BYTES_32.contains(type.name())) {
            put(field, Bytes32.read(word -> Types.getLong(buffer, index + word * Long.BYTES, encoding)).toString());
            return;
        }
        if (type.arrayLength() > 1) {
            put(field, withoutPadding(IntStream.range(0, type.arrayLength())
                .mapToObj(i -> Types.getLong(buffer, index + i * encoding.primitiveType().size(), encoding)).toList()));
            return;
        }
        final long value = Types.getLong(buffer, index, encoding);
        final boolean isNull = type.isOptionalEncoding() && value == encoding.applicableNullValue().longValue();
        put(field, isNull ? null : value);
    }

    private static List<Long> withoutPadding(final List<Long> values) {
        final int last = values.size() - 1;
        return last < 0 || values.get(last) != 0 ? values : withoutPadding(values.subList(0, last));
    }

    @Override
    public void onEnum(
        final Token field,
        final DirectBuffer buffer,
        final int index,
        final List<Token> tokens,
        final int fromIndex,
        final int toIndex,
        final int version) {
        final Encoding encoding = tokens.get(fromIndex).encoding();
        final long value = Types.getLong(buffer, index, encoding);
        Object found = value == encoding.applicableNullValue().longValue() ? null : value;
        for (int i = fromIndex + 1; i < toIndex; i++) {
            if (tokens.get(i).encoding().constValue().longValue() == value) {
                found = tokens.get(i).name();
            }
        }
        put(named(field, tokens.get(fromIndex)), found);
    }

    @Override
    public void onBitSet(
        final Token field,
        final DirectBuffer buffer,
        final int index,
        final List<Token> tokens,
        final int fromIndex,
        final int toIndex,
        final int version) {
        final long value = Types.getLong(buffer, index, tokens.get(fromIndex).encoding());
        final List<Object> choices = new ArrayList<>();
        long rest = value;
        for (int i = fromIndex + 1; i < toIndex; i++) {
            final long bit = 1L << tokens.get(i).encoding().constValue().longValue();
            if ((value & bit) != 0) {
                choices.add(tokens.get(i).name());
                rest &= ~bit;
            }
        }
        put(named(field, tokens.get(fromIndex)), rest == 0 ? choices : value);
    }

    /** Inside a composite, the name comes from the member's token instead of the field's token. */
    private Token named(final Token field, final Token member) {
        return open.size() > 1 ? member : field;
    }

    private void put(final Token field, final Object value) {
        open.element().put(field.name(), value);
    }
}
