package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;

/** All tables of the extension. The order is part of the snapshot format. */
public enum TableId {
    DIRECTORY, MARKETS, SOURCES, HOLDINGS, CROSS_UNITS, SLOTS, ASSETS, WATCHED, WATCH_QUEUE, BUDGET, TURN, VISIT,
    ATTEMPT, DELEVERAGING, RANKING_CLOCK, RANKINGS, RANKED, INDEX_RANGES, SPEED_LIMITS, HELD_GAINS, SHORTFALLS,
    ORDER_MARGINS, HELD_MARKS, LIQUIDATION_WAIT;

    public Table open(final ExtensionHost host, final int columns) {
        return open(host, 0, columns);
    }

    /** Opens a table that exists once for each instrument. */
    public Table open(final ExtensionHost host, final int instrument, final int columns) {
        return host.table(key(instrument, ordinal()), columns);
    }

    /** Combines two ids into a key. */
    public static long key(final int upper, final int lower) {
        return (long) upper << Integer.SIZE | Integer.toUnsignedLong(lower);
    }

    /** Returns the first id of a key. A cast to int gives the second. */
    public static int upper(final long key) {
        return (int) (key >> Integer.SIZE);
    }
}
