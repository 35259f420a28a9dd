package io.everbook.engine.book;

import io.everbook.api.extension.Setting.Kind;
import io.everbook.engine.table.Hasher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * An immutable table of an instrument's single-valued settings. Messages, snapshots, the state hash, definition pages,
 * the venue file and the manual follow from it. The words of the settings have the order of their fields in the schema.
 *
 * @param <T> the record that holds the values.
 */
public final class SettingTable<T> {
    private final List<Row<T>> rows;
    private final List<Row<T>> byOffset;

    /**
     * The unit and range of a setting.
     *
     * @param kind the notation in the venue file. Here a rate is in basis points, and a duration in nanoseconds.
     * @param bytes the length of the field.
     * @param min the lowest value, which is also the default.
     * @param max the highest value.
     * @param choices the constants of an enum, starting with the one for the lowest value.
     */
    public record Type(Kind kind, int bytes, long min, long max, Enum<?>... choices) {
        static final Type PRICE = new Type(Kind.PRICE, Long.BYTES, InstrumentRules.NO_PRICE, Long.MAX_VALUE);
        static final Type QUANTITY = new Type(Kind.QUANTITY, Long.BYTES, 0, Long.MAX_VALUE);
        static final Type MONEY = new Type(Kind.MONEY, Long.BYTES, 0, Long.MAX_VALUE);
        static final Type DURATION = new Type(Kind.DURATION, Long.BYTES, 0, Long.MAX_VALUE);
        static final Type BAND = new Type(Kind.RATE, Integer.BYTES, 0, InstrumentRules.WHOLE);
        static final Type NUMBER = new Type(Kind.NUMBER, Integer.BYTES, 0, Integer.MAX_VALUE);
    }

    /**
     * One setting.
     *
     * @param name the key in the venue file.
     * @param type the unit and range.
     * @param offset the position of the field in the schema.
     * @param description a sentence for the manual.
     */
    public record Row<T>(String name, Type type, int offset, ToLongFunction<T> value, String description) {
        static <T> Row<T> of(
            final String name, final Type type, final int offset, final ToLongFunction<T> value, final String text) {
            return new Row<>(name, type, offset, value, text);
        }
    }

    SettingTable(final List<Row<T>> rows) {
        this.rows = rows;
        byOffset = new ArrayList<>(rows);
        byOffset.sort(Comparator.comparingInt(Row::offset));
    }

    /** {@return the settings in the order of the venue file} */
    public List<Row<T>> rows() {
        return rows;
    }

    /**
     * {@return the words of the settings}
     *
     * @param source gives the value of each setting when its word is read.
     */
    public LongSupplier words(final ToLongFunction<Row<T>> source) {
        final Iterator<Row<T>> remaining = byOffset.iterator();
        return () -> source.applyAsLong(remaining.next());
    }

    LongSupplier decode(final DirectBuffer buffer, final int offset) {
        return words(row -> {
            long value = 0;
            for (int i = 0; i < row.type.bytes; i++) {
                value |= Byte.toUnsignedLong(buffer.getByte(offset + row.offset + i)) << i * Byte.SIZE;
            }
            return value;
        });
    }

    /**
     * Encodes the settings, and leaves any padding as it is.
     *
     * @param values the record.
     * @param buffer holds the message.
     * @param offset the position that the rows' offsets refer to.
     */
    public void encode(final T values, final MutableDirectBuffer buffer, final int offset) {
        for (final Row<T> row : rows) {
            for (int i = 0; i < row.type.bytes; i++) {
                buffer.putByte(offset + row.offset + i, (byte) (row.value.applyAsLong(values) >> i * Byte.SIZE));
            }
        }
    }

    /**
     * Writes the words of the settings, without allocating.
     *
     * @param values the record.
     */
    public void write(final T values, final LongConsumer out) {
        for (int i = 0; i < byOffset.size(); i++) {
            out.accept(byOffset.get(i).value.applyAsLong(values));
        }
    }

    /** Hashes the settings. */
    public void addTo(final T values, final Hasher hasher) {
        for (int i = 0; i < byOffset.size(); i++) {
            hasher.add(byOffset.get(i).value.applyAsLong(values));
        }
    }

    boolean isValid(final T values) {
        for (final Row<T> row : rows) {
            if (row.value.applyAsLong(values) < row.type.min || row.value.applyAsLong(values) > row.type.max) {
                return false;
            }
        }
        return true;
    }
}
