package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.wire.Setting;

/** All perpetuals, linked in the order of their ids. Like instrument ids, they are never removed. */
public final class Markets {
    private enum Name { FIRST_INSTRUMENT }

    private final ExtensionHost host;
    private final Table table;
    private final Variables<Name> directory;
    private final Market[] handles = new Market[ExtensionHost.MAX_INSTRUMENTS];

    Markets(final ExtensionHost host) {
        this.host = host;
        table = TableId.MARKETS.open(host, Setting.LENGTH + Field.values().length);
        directory = new Variables<>(host, TableId.DIRECTORY, Name.values());
    }

    /** Returns a perpetual, or null. */
    public Market find(final int instrument) {
        final int row = table.find(instrument);
        if (row == Table.NONE) {
            return null;
        }
        if (handles[row] == null) {
            handles[row] = new Market(host, table, row);
        }
        return handles[row];
    }

    /** Returns the perpetual with the lowest id, or null. */
    public Market first() {
        return find((int) directory.get(Name.FIRST_INSTRUMENT));
    }

    /** Returns the perpetual that follows another, the first one after null, and null after the last. */
    public Market next(final Market market) {
        return market == null ? first() : find((int) market.get(Field.NEXT_INSTRUMENT));
    }

    /** Adds a perpetual without settings. */
    public Market add(final int instrument) {
        Market before = null;
        Market after = first();
        while (after != null && after.id() < instrument) {
            before = after;
            after = next(after);
        }
        // A rejected definition may have left a handle behind.
        handles[table.findOrAdd(instrument)] = null;
        final Market market = find(instrument);
        market.set(Field.NEXT_INSTRUMENT, after == null ? 0 : after.id());
        if (before == null) {
            directory.set(Name.FIRST_INSTRUMENT, instrument);
        } else {
            before.set(Field.NEXT_INSTRUMENT, instrument);
        }
        return market;
    }
}
