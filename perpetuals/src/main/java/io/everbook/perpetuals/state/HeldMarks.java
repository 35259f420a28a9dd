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

    /** Returns the worse of the mark and the held one for a position. */
    public long worse(final Market market, final long size) {
        final int row = isEmpty() ? Table.NONE : table.find(market.id());
        final long held = row == Table.NONE ? market.mark() : table.get(row, MARK);
        return size > 0 ? Math.min(market.mark(), held) : Math.max(market.mark(), held);
    }
}
