package io.everbook.venue;

import io.everbook.api.extension.Setting;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Converts the settings of an extension's section between the file's notation and an instrument's units. */
record SectionValues(Scale scale) {
    private static final long MILLISECOND_NS = 1_000_000;
    private static final int RATE_DECIMALS = 4;

    List<Long> read(final List<Setting> settings, final Value mapping) {
        final Fields fields = new Fields(mapping, settings.stream().map(Setting::name).toArray(String[]::new));
        final List<Long> values = new ArrayList<>();
        for (final Setting setting : settings) {
            if (!fields.has(setting.name()) && setting.defaultValue().isPresent()) {
                values.add(setting.defaultValue().getAsLong());
            } else if (setting.kind() == Setting.Kind.TABLE) {
                final List<Value> rows = fields.get(setting.name()).list();
                fields.get(setting.name()).require(rows.size() >= setting.min() && rows.size() <= setting.max(),
                    "found " + rows.size() + " rows, expected " + setting.min() + " to " + setting.max());
                values.add((long) rows.size());
                rows.forEach(row -> values.addAll(read(setting.columns(), row)));
            } else {
                values.add(number(setting, fields.get(setting.name())));
            }
        }
        return values;
    }

    private long number(final Setting setting, final Value given) {
        if (setting.max() == Long.MAX_VALUE && given.is(Notation.NONE)) {
            return Long.MAX_VALUE;
        }
        final long value = switch (setting.kind()) {
            case CHOICE -> given.index(setting.choices().stream().map(Notation::word).toList());
            case RATE -> given.anyRate();
            case DURATION -> {
                given.expect(given.durationNs(0) % MILLISECOND_NS == 0, "whole milliseconds");
                yield given.durationNs(0) / MILLISECOND_NS;
            }
            default -> given.units(scale.decimals(setting.kind()), Long.MIN_VALUE);
        };
        given.expect(value >= setting.min(), "at least " + text(setting, setting.min()));
        given.expect(value <= setting.max(), "at most " + text(setting, setting.max()));
        return value;
    }

    /** Leaves out the settings that have their defaults. */
    Map<String, Object> write(final List<Setting> settings, final Iterator<Long> values) {
        final Map<String, Object> written = new LinkedHashMap<>();
        for (final Setting setting : settings) {
            final long value = values.next();
            if (!setting.defaultValue().equals(OptionalLong.of(value))) {
                written.put(setting.name(), setting.kind() != Setting.Kind.TABLE ? text(setting, value)
                    : LongStream.range(0, value).mapToObj(row -> write(setting.columns(), values)).toList());
            }
        }
        return written;
    }

    private String text(final Setting setting, final long value) {
        return value == Long.MAX_VALUE ? Notation.NONE : switch (setting.kind()) {
            case CHOICE -> Notation.word(setting.choices().get((int) value));
            case RATE -> Notation.decimal(value, RATE_DECIMALS) + "%";
            case DURATION -> value == 0 ? "0s" : Notation.duration(value * MILLISECOND_NS);
            default -> Notation.decimal(value, scale.decimals(setting.kind()));
        };
    }
}
