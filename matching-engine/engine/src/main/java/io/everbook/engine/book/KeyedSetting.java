package io.everbook.engine.book;

import io.everbook.api.SetOrderLimits;
import io.everbook.api.internal.Feature;
import io.everbook.protocol.SettingKey;
import java.util.List;

/**
 * The table of the settings that have a key (SET-1). Validation, snapshots, the state hash, definition pages, the venue
 * file and the manual follow from it. A stored value of 0 means that the setting is not set.
 */
public enum KeyedSetting {
    ORDER_LIMITS(SettingKey.ORDER_LIMITS, Scope.INSTRUMENT, 0, OrderLimits.ALL, Feature.SIZE_LIMITS,
        "A list of `minimums-on-market`, `min-notional-on-amend`, `close-below-minimums`, `fee-within-amount` (SIZ-2 to"
            + " SIZ-5) and `fee-in-received-asset` (FEE-2)."),
    MAX_ICEBERG_PARTS(SettingKey.MAX_ICEBERG_PARTS, Scope.INSTRUMENT, 100, SetOrderLimits.MAX_ICEBERG_PARTS,
        Feature.ORDER_COUNT_LIMITS, "The most parts of an iceberg (ICE-3)."),
    MAX_PARKED_ORDERS(SettingKey.MAX_PARKED_ORDERS, Scope.INSTRUMENT_OR_ACCOUNT, 200, SetOrderLimits.NO_LIMIT,
        Feature.ORDER_COUNT_LIMITS, "The most stops and pending legs of an account in an instrument (STP-5)."),
    MAX_PEGGED_ORDERS(SettingKey.MAX_PEGGED_ORDERS, Scope.INSTRUMENT_OR_ACCOUNT, 20, PeggedOrders.MOST,
        Feature.ACCOUNT_SHARES, "The most repricing pegs of an account in an instrument (SHR-1)."),
    MAX_LIVE_ORDERS(SettingKey.MAX_LIVE_ORDERS, Scope.EXCHANGE_OR_ACCOUNT, 50_000, Integer.MAX_VALUE,
        Feature.ACCOUNT_SHARES,
        "The most live orders of an account. The default is at most half of `maxOrders` (SHR-1)."),
    MAX_ICEBERG_ORDERS(SettingKey.MAX_ICEBERG_ORDERS, Scope.EXCHANGE_OR_ACCOUNT, 2_500, Integer.MAX_VALUE,
        Feature.ACCOUNT_SHARES, "The most icebergs of an account (SHR-1)."),
    CLOSING_ONLY(SettingKey.CLOSING_ONLY, Scope.INSTRUMENT_OR_ACCOUNT, 0, 2, Feature.KEYED_SETTINGS,
        "1 admits only closing orders, and 2 exempts an account (CLO-1).");

    /** All settings, in the order of their keys. */
    public static final List<KeyedSetting> ALL = List.of(values());

    private final SettingKey key;
    private final Scope scope;
    private final long usual;
    private final long max;
    private final Feature since;
    private final String description;

    /** What can have a value. That of an account takes precedence. */
    public enum Scope { INSTRUMENT, INSTRUMENT_OR_ACCOUNT, EXCHANGE_OR_ACCOUNT }

    KeyedSetting(
        final SettingKey key, final Scope scope, final long usual, final long max, final Feature since,
        final String description) {
        this.key = key;
        this.scope = scope;
        this.usual = usual;
        this.max = max;
        this.since = since;
        this.description = description;
    }

    /** {@return the setting with a raw key, or null} */
    public static KeyedSetting of(final long key) {
        return key >= 1 && key <= ALL.size() ? ALL.get((int) key - 1) : null;
    }

    /** {@return the key in commands, snapshots and definition pages} */
    public SettingKey key() {
        return key;
    }

    /** {@return what can have a value} */
    public Scope scope() {
        return scope;
    }

    /** {@return the default, which stored state omits, so that it can change only with a logic version} */
    public long usual() {
        return usual;
    }

    /** {@return the highest value, which for a limit means none} */
    public long max() {
        return max;
    }

    /** {@return the feature that the setting needs} */
    public Feature since() {
        return since;
    }

    /** {@return the text for the manual} */
    public String description() {
        return description;
    }

    /** {@return whether an instrument's value has the encodings of SetOrderLimits, which are older than the keys} */
    public boolean isOrderLimit() {
        return compareTo(MAX_PARKED_ORDERS) <= 0;
    }

    /** {@return the value with which an instrument is defined at a logic version} */
    public long initial(final int logicVersion) {
        return since == Feature.ORDER_COUNT_LIMITS && !since.isIn(logicVersion) ? max : usual;
    }

    /** {@return whether an instrument, an account or, with neither, the exchange can have a value} */
    public boolean appliesTo(final boolean isInstrument, final boolean isAccount) {
        return isAccount ? !isInstrument && scope != Scope.INSTRUMENT
            : isInstrument != (scope == Scope.EXCHANGE_OR_ACCOUNT);
    }
}
