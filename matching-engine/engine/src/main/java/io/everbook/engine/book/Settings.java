package io.everbook.engine.book;

import io.everbook.engine.table.ObjectTable;

/**
 * The values of the {@linkplain KeyedSetting keyed settings} (SET-1). An account's value takes precedence over that of
 * the instrument or the exchange, and that over the default. Only a change allocates.
 */
public final class Settings {
    /** The account key under which the exchange's values are stored. */
    public static final int EXCHANGE = 0;

    private static final int COUNT = KeyedSetting.ALL.size();

    /** By account key; null for an account without a value. */
    private final ObjectTable<long[]> accounts = new ObjectTable<>();
    private int unlimited;

    /** Creates the table without any value. */
    public Settings() {
    }

    /** {@return the value that an account or the exchange has itself, or 0} */
    public long own(final KeyedSetting setting, final int accountKey) {
        final long[] values = accounts.get(accountKey);
        return values == null ? 0 : values[setting.ordinal()];
    }

    /** {@return the value that applies to an account in an instrument} */
    public long of(final KeyedSetting setting, final int accountKey, final Instrument instrument) {
        final long own = own(setting, accountKey);
        return own != 0 ? own : instrument.setting(setting);
    }

    /** {@return the value of an account, else that of the exchange, else the given one} */
    public long of(final KeyedSetting setting, final int accountKey, final long otherwise) {
        final long own = own(setting, accountKey);
        final long value = own != 0 ? own : own(setting, EXCHANGE);
        return value != 0 ? value : otherwise;
    }

    /** {@return the most live orders of an account, given the size of the order table} */
    public long liveOrders(final int accountKey, final int maxOrders) {
        return of(KeyedSetting.MAX_LIVE_ORDERS, accountKey,
            Math.min(KeyedSetting.MAX_LIVE_ORDERS.usual(), (maxOrders + 1) / 2));
    }

    /** Sets or clears a value of an account or of the exchange. */
    public void set(final KeyedSetting setting, final int accountKey, final long value) {
        if (accounts.get(accountKey) == null) {
            accounts.set(accountKey, new long[COUNT]);
        }
        accounts.get(accountKey)[setting.ordinal()] = value;
    }

    /** Forgets a closed account. */
    public void clear(final int accountKey) {
        if (accountKey < accounts.size()) {
            accounts.set(accountKey, null);
        }
    }

    /** {@return a bound on the keys of the accounts that have a value} */
    public int accountLimit() {
        return accounts.size();
    }

    /** Sets or clears a value of an instrument. */
    public void set(final KeyedSetting setting, final Instrument instrument, final long value) {
        unlimited -= isUnlimited(instrument) ? 1 : 0;
        instrument.setting(setting, value);
        unlimited += isUnlimited(instrument) ? 1 : 0;
    }

    /** Gives an instrument the count limits with which a logic version defines one. */
    public void initialise(final Instrument instrument, final int logicVersion) {
        set(KeyedSetting.MAX_ICEBERG_PARTS, instrument, KeyedSetting.MAX_ICEBERG_PARTS.initial(logicVersion));
        set(KeyedSetting.MAX_PARKED_ORDERS, instrument, KeyedSetting.MAX_PARKED_ORDERS.initial(logicVersion));
    }

    /** Takes an instrument out of {@link #unlimited()}. */
    public void beforeRemoval(final Instrument instrument) {
        unlimited -= isUnlimited(instrument) ? 1 : 0;
    }

    /** {@return the number of listed instruments that have neither count limit} */
    public int unlimited() {
        return unlimited;
    }

    /** {@return whether an instrument is listed, and limits neither iceberg parts nor parked orders} */
    public static boolean isUnlimited(final Instrument instrument) {
        return !instrument.isRemoved()
            && instrument.setting(KeyedSetting.MAX_ICEBERG_PARTS) == KeyedSetting.MAX_ICEBERG_PARTS.max()
            && instrument.setting(KeyedSetting.MAX_PARKED_ORDERS) == KeyedSetting.MAX_PARKED_ORDERS.max();
    }
}
