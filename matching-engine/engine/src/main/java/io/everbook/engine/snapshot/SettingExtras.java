package io.everbook.engine.snapshot;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.Settings;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.Words;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Serialises the keyed settings that differ from their defaults, as kinds of {@link Extras}. The settings of
 * SetOrderLimits keep their released encodings, and each other one is a key and a value.
 */
final class SettingExtras {
    static final int ORDER_LIMITS = 10;
    static final int COUNT_LIMITS = 25;
    static final int OF_INSTRUMENT = 45;
    static final int OF_ACCOUNT = 46;

    private static final KeyedSetting PARTS = KeyedSetting.MAX_ICEBERG_PARTS;
    private static final KeyedSetting PARKED = KeyedSetting.MAX_PARKED_ORDERS;

    private final EngineState state;
    private final Settings settings;

    SettingExtras(final EngineState state) {
        this.state = state;
        settings = state.settings();
    }

    void write(final Instrument instrument, final LongConsumer out) {
        if (isChanged(instrument, KeyedSetting.ORDER_LIMITS)) {
            Extras.begin(ORDER_LIMITS, instrument.slot(), out).accept(instrument.setting(KeyedSetting.ORDER_LIMITS));
        }
        if (isChanged(instrument, PARTS) || isChanged(instrument, PARKED)) {
            Extras.begin(COUNT_LIMITS, instrument.slot(), out).accept(instrument.setting(PARTS));
            out.accept(instrument.setting(PARKED));
        }
        for (int i = 0; i < KeyedSetting.ALL.size(); i++) {
            final KeyedSetting setting = KeyedSetting.ALL.get(i);
            if (!setting.isOrderLimit() && isChanged(instrument, setting)) {
                Extras.begin(OF_INSTRUMENT, instrument.slot(), out).accept(setting.key().value());
                out.accept(instrument.setting(setting));
            }
        }
    }

    private boolean isChanged(final Instrument instrument, final KeyedSetting setting) {
        return instrument.setting(setting) != setting.initial(state.logicVersion());
    }

    void writeAccounts(final LongConsumer out) {
        for (int account = 0; account < settings.accountLimit(); account++) {
            for (int i = 0; i < KeyedSetting.ALL.size(); i++) {
                final KeyedSetting setting = KeyedSetting.ALL.get(i);
                if (settings.own(setting, account) != 0) {
                    Extras.begin(OF_ACCOUNT, account, out).accept(setting.key().value());
                    out.accept(settings.own(setting, account));
                }
            }
        }
    }

    void read(final int kind, final Instrument instrument, final LongSupplier in) {
        final KeyedSetting setting =
            kind == ORDER_LIMITS ? KeyedSetting.ORDER_LIMITS : kind == COUNT_LIMITS ? PARTS : setting(in);
        settings.set(setting, instrument, value(setting, in));
        if (kind == COUNT_LIMITS) {
            settings.set(PARKED, instrument, value(PARKED, in));
        }
    }

    void readAccount(final LongSupplier in) {
        final int account = Words.within("a setting's account", in, 0, state.accounts().count());
        final KeyedSetting setting = setting(in);
        settings.set(setting, account, value(setting, in));
    }

    private static KeyedSetting setting(final LongSupplier in) {
        return KeyedSetting.of(Words.within("a setting's key", in, 1, KeyedSetting.ALL.size()));
    }

    private static long value(final KeyedSetting setting, final LongSupplier in) {
        final long value = in.getAsLong();
        Invariant.that(value >= 1 && value <= setting.max(), "the value of a setting", value);
        return value;
    }
}
