package io.everbook.api.extension;

import java.util.List;
import java.util.OptionalLong;

/**
 * Describes one setting of an {@link InstrumentSection}. It is immutable.
 *
 * @param name the key in the file, such as {@code max-position}.
 * @param kind how the file writes the value.
 * @param min the lowest value.
 * @param max the highest value. If that is {@link Long#MAX_VALUE}, the file can write it as {@code none}.
 * @param defaultValue the value of a setting that is left out; empty if the setting is required.
 * @param choices the constants of a CHOICE.
 * @param columns the settings in each row of a TABLE.
 */
public record Setting(
    String name, Kind kind, long min, long max, OptionalLong defaultValue, List<Enum<?>> choices,
    List<Setting> columns) {
    /** The notation and unit of a value. */
    public enum Kind {
        /** A whole number. */
        NUMBER,
        /** A decimal price, in the instrument's price units. */
        PRICE,
        /** A decimal quantity, in the instrument's quantity units. */
        QUANTITY,
        /** A decimal amount, in units of the quote asset. */
        MONEY,
        /** A rate such as 0.05% or 5bps, in millionths. */
        RATE,
        /** A duration such as 30s or 8h, in milliseconds. */
        DURATION,
        /** A keyword, as its index among the choices. */
        CHOICE,
        /** A list of rows. The value is their number, and the values of the rows follow it. */
        TABLE
    }

    /**
     * {@return a required setting with a single number}
     *
     * @param name the key in the file.
     * @param kind any kind except CHOICE and TABLE.
     * @param min the lowest value.
     * @param max the highest value.
     */
    public static Setting of(final String name, final Kind kind, final long min, final long max) {
        return new Setting(name, kind, min, max, OptionalLong.empty(), List.of(), List.of());
    }

    /**
     * {@return a setting whose value is the ordinal of a constant}
     *
     * @param name the key in the file.
     * @param usual the default.
     */
    public static Setting choice(final String name, final Enum<?> usual) {
        final List<Enum<?>> all = List.of(usual.getDeclaringClass().getEnumConstants());
        return new Setting(name, Kind.CHOICE, 0, all.size() - 1, OptionalLong.of(usual.ordinal()), all, List.of());
    }

    /**
     * {@return a required table of at least one row}
     *
     * @param name the key in the file.
     * @param maxRows the highest number of rows.
     * @param columns the settings in each row.
     */
    public static Setting table(final String name, final int maxRows, final Setting... columns) {
        return new Setting(name, Kind.TABLE, 1, maxRows, OptionalLong.empty(), List.of(), List.of(columns));
    }

    /**
     * {@return a copy that may be left out}
     *
     * @param value the default, which is 0 for a table.
     */
    public Setting orElse(final long value) {
        return new Setting(name, kind, min, max, OptionalLong.of(value), choices, columns);
    }
}
