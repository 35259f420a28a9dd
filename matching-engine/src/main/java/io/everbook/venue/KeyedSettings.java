package io.everbook.venue;

import io.everbook.api.ChangeSetting;
import io.everbook.api.Command;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.venue.Step.Stage;
import io.everbook.venue.Subject.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads, writes and compares the keyed settings of instruments, of accounts and of the section {@code limits}. */
final class KeyedSettings {
    /** The word that takes an account's or the exchange's own value away. */
    private static final String DEFAULT = "default";

    private KeyedSettings() {
    }

    /** Closing-only is the state of an incident, which a file must neither end nor bring back. */
    static List<KeyedSetting> of(final Kind kind) {
        return KeyedSetting.ALL.stream().filter(setting -> setting != KeyedSetting.CLOSING_ONLY
            && setting.appliesTo(kind == Kind.INSTRUMENT, kind == Kind.ACCOUNT)).toList();
    }

    /** Returns some names, followed by those of the settings of a kind. */
    static String[] names(final Kind kind, final String... others) {
        return Stream.concat(Stream.of(others), of(kind).stream().map(Notation::word)).toArray(String[]::new);
    }

    /** An omitted limit is kept, so that a file from before that limit changes nothing. */
    static void read(final Target target, final Subject subject, final Fields fields) {
        for (final KeyedSetting setting : of(subject.kind())) {
            final String name = Notation.word(setting);
            if (setting == KeyedSetting.ORDER_LIMITS) {
                target.wanted.setting(subject, setting, fields.get(name, set -> set.bits(Notation.ORDER_LIMITS), 0));
            } else if (fields.has(name)) {
                target.wanted.setting(subject, setting, limit(target.live, subject, setting, fields.get(name)));
            }
        }
    }

    private static long limit(
        final VenueState live, final Subject subject, final KeyedSetting setting, final Value given) {
        final long limit = given.is(DEFAULT) ? live.initial(subject, setting) : given.limit((int) setting.max());
        final Feature needed =
            subject.kind() == Kind.INSTRUMENT && setting.isOrderLimit() ? setting.since() : Feature.KEYED_SETTINGS;
        given.require(limit == live.initial(subject, setting) || needed.isIn(live.logicVersion),
            "this limit needs logic version " + needed.since() + ", but the exchange runs version "
                + live.logicVersion + "; raise the version first");
        return limit;
    }

    /** Returns an entry's values in the file's notation. An instrument's defaults can be included. */
    static Map<String, Object> write(final VenueState state, final Subject subject, final boolean withDefaults) {
        final Map<String, Object> values = new LinkedHashMap<>();
        for (final KeyedSetting setting : of(subject.kind())) {
            final long value = state.setting(subject, setting);
            if (value != 0 && (withDefaults || value != state.initial(subject, setting))) {
                values.put(Notation.word(setting), setting == KeyedSetting.ORDER_LIMITS
                    ? Notation.words((int) value, Notation.ORDER_LIMITS)
                    : value == Integer.MAX_VALUE ? Notation.NONE : (Object) value);
            }
        }
        return values;
    }

    /** Adds the commands that change an entry. SetOrderLimits also works at the logic versions before the keys. */
    static void compare(
        final VenueState live, final VenueState wanted, final Subject subject,
        final BiConsumer<Stage, Command<?>> steps) {
        final boolean isInstrument = subject.kind() == Kind.INSTRUMENT;
        boolean changesOrderLimits = false;
        for (final KeyedSetting setting : of(subject.kind())) {
            final long value = wanted.setting(subject, setting);
            if (value != live.setting(subject, setting) && isInstrument && setting.isOrderLimit()) {
                changesOrderLimits = true;
            } else if (value != live.setting(subject, setting)) {
                steps.accept(Stage.SETTINGS, new ChangeSetting().key(setting.key()).value(value)
                    .instrument(isInstrument ? subject.id() : 0).account(isInstrument ? 0 : subject.id()));
            }
        }
        if (changesOrderLimits) {
            steps.accept(Stage.ORDER_LIMITS, Commands.orderLimits(setting -> (int) wanted.setting(subject, setting))
                .instrument(subject.id()));
        }
    }
}
