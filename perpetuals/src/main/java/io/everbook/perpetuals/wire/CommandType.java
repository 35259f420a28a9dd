package io.everbook.perpetuals.wire;

import io.everbook.api.extension.Role;

/** The commands and their roles. Their codes count from 1 in this order. */
public enum CommandType {
    DEFINE_PERPETUAL(Role.SYSTEM),
    CHANGE_PERPETUAL(Role.MARKET_OPS),
    SET_PRICES(Role.PRICES),
    SET_LEVERAGE(Role.TRADER),
    SET_MARGIN_MODE(Role.TRADER),
    MOVE_MARGIN(Role.TRADER),
    END_PAUSE(Role.MARKET_OPS),
    OVERRIDE_WITHDRAWALS(Role.MARKET_OPS),
    SETTLE_FINALLY(Role.MARKET_OPS);

    /** The number of price sources. */
    public static final int SOURCES = 8;
    /** The number of entries in SET_PRICES. They follow the source and the count. */
    public static final int PRICE_ENTRIES = 7;

    private static final CommandType[] ALL = values();

    private final Role role;

    CommandType(final Role role) {
        this.role = role;
    }

    /** Returns the type with a code, or null. */
    public static CommandType of(final int code) {
        return code >= 1 && code <= ALL.length ? ALL[code - 1] : null;
    }

    /** Returns the index of an entry's four values: instrument, index, mark and time of observation. */
    public static int priceEntryIndex(final int entry) {
        return 2 + 4 * entry;
    }

    /** Returns the code on the wire. */
    public int code() {
        return ordinal() + 1;
    }

    /** Returns the role that may send the command. */
    public Role role() {
        return role;
    }
}
