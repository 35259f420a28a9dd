package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;

/** The mark that each instrument would have if the speed limit did not hold its index back (PRC-7). */
public final class HeldMarks {
    private static final int MARK = 0;

    private final Table table;

    HeldMarks(final ExtensionHost host) {
        table = TableId.HELD_MARKS.open(host, MARK + 1);
    }

    /** Returns whether no index is held back. */
    public boolean isEmpty() {
        return table.size() == 0;
    }

    /** Records the mark that the sources' index implies. */
    public void hold(final Market market, final long mark) {
        if (market.hasCrashRules()) {
            table.set(table.findOrAdd(market.id()), MARK, mark);
        }
    }

    /** Forgets it, because the instrument has a new mark. */
    public void release(final Market market) {
        final int row = table.find(market.id());
        if (row != Table.NONE) {
            table.remove(row);
        }
    }

    /** Returns what a position would lose if the held mark applied, or 0 if it would gain. */
    public long loss(final Market market, final long size) {
        final int row = isEmpty() ? Table.NONE : table.find(market.id());
        return row == Table.NONE ? 0 : Math.max(0, market.value(market.mark() - table.get(row, MARK), size));
    }
}
