package io.everbook.venue;

import io.everbook.engine.book.SettingTable;
import io.everbook.engine.book.SettingTable.Row;
import io.everbook.engine.book.SettingTable.Type;

import java.util.List;
import java.util.Map;

/** Converts the settings of a {@link SettingTable} between the file's notation and an instrument's units. */
record SettingValues(Scale scale) {
    /** The file has the names of the assets instead of their ids, and usually takes them from the symbol. */
    static final List<String> ASSETS = List.of("base", "quote");

    private static final int BAND_DECIMALS = 2;

    long read(final Row<?> row, final Fields fields) {
        final Type type = row.type();
        if (!fields.has(row.name())) {
            return type.min();
        }
        final Value given = fields.get(row.name());
        final long value = switch (type.kind()) {
            case NUMBER -> given.integer((int) type.min(), (int) type.max());
            case CHOICE -> type.min() + given.index(Notation.words(type.choices()));
            case RATE -> given.band();
            case DURATION -> given.durationNs(type.min());
            default -> given.units(scale.decimals(type.kind()), Math.max(type.min(), -Long.MAX_VALUE));
        };
        given.expect(value <= type.max(), "at most " + text(type, type.max()));
        return value;
    }

    /** Leaves out the assets, and the settings that have their defaults. */
    <T> void write(final SettingTable<T> table, final T values, final Map<String, Object> out) {
        table.rows().stream()
            .filter(row -> row.value().applyAsLong(values) != row.type().min() && !ASSETS.contains(row.name()))
            .forEach(row -> out.put(row.name(), text(row.type(), row.value().applyAsLong(values))));
    }

    String text(final Type type, final long value) {
        return switch (type.kind()) {
            case CHOICE -> Notation.word(type.choices()[(int) (value - type.min())]);
            case RATE -> Notation.decimal(value, BAND_DECIMALS) + "%";
            case DURATION -> Notation.duration(value);
            default -> Notation.decimal(value, scale.decimals(type.kind()));
        };
    }
}
