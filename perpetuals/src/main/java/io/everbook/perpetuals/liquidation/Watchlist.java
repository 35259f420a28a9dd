package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.state.Variables;

/** The units that are known to be unsafe, queued for their next visit (LIQ-2), with their deficits (ADL-5). */
final class Watchlist {
    private static final long REVISIT_MS = 1_000;

    private static final int INSTRUMENT = 0;
    private static final int DEFICIT = 1;
    private static final int DUE_MS = 2;
    private static final int PREVIOUS = 3;
    private static final int NEXT = 4;

    /** The rows form a ring, whose head is due first. */
    private enum Name { HEAD }

    private final Store store;
    private final Table table;
    private final Variables<Name> queue;

    Watchlist(final Store store) {
        this.store = store;
        table = TableId.WATCHED.open(store.host(), NEXT + 1);
        queue = new Variables<>(store.host(), TableId.WATCH_QUEUE, Name.values());
    }

    boolean isEmpty() {
        return table.size() == 0;
    }

    long nextDueMs() {
        return isEmpty() ? ExtensionHost.NEVER : table.get(head(), DUE_MS);
    }

    long nextUnit() {
        return table.key(head());
    }

    /** Returns the instrument through which the next unit was found. */
    Market nextMarket() {
        return market(head());
    }

    /** Returns the deficit. Without positions it cannot grow, since the fund does not insure reversed deposits. */
    long deficit(final Unit unit) {
        final long deficit = Math.max(0, -unit.equity());
        return unit.hasPositions() ? deficit : Math.min(deficit, table.get(table.find(unit.key()), DEFICIT));
    }

    /** Queues a unit for a visit in a second if it is unsafe, and forgets it otherwise. */
    void afterVisit(final Unit unit, final Market market) {
        final long deficit = deficit(unit);
        remove(unit.key());
        record(unit, market, deficit);
        store.gains().review(market.asset());
    }

    /** Records a unit's condition after a trade. A visit that is already planned keeps its time. */
    void afterTrade(final Unit unit, final Market market) {
        final boolean wasEmpty = isEmpty();
        record(unit, market, Math.max(0, -unit.equity()));
        store.gains().review(market.asset());
        if (wasEmpty && !isEmpty()) {
            Timer.SWEEP.setNow(store.host(), 0);
        }
    }

    private void remove(final long unitKey) {
        final int row = table.find(unitKey);
        if (row != Table.NONE) {
            store.assets().addDeficit(market(row).asset(), -table.get(row, DEFICIT));
            link((int) table.get(row, PREVIOUS), (int) table.get(row, NEXT));
            if (row == head()) {
                queue.set(Name.HEAD, table.get(row, NEXT));
            }
            table.remove(row);
        }
    }

    private void record(final Unit unit, final Market market, final long deficit) {
        if (unit.hasPositions() ? !unit.isUnsafe() : deficit == 0) {
            remove(unit.key());
            return;
        }
        final int known = table.find(unit.key());
        final int row = known == Table.NONE ? append(unit.key()) : known;
        store.assets().addDeficit(market.asset(), deficit - table.get(row, DEFICIT));
        table.set(row, DEFICIT, deficit);
        table.set(row, INSTRUMENT, market.id());
    }

    private int append(final long unitKey) {
        final int row = table.findOrAdd(unitKey);
        table.set(row, DUE_MS, store.nowMs() + REVISIT_MS);
        if (table.size() == 1) {
            queue.set(Name.HEAD, row);
        } else {
            link((int) table.get(head(), PREVIOUS), row);
        }
        link(row, head());
        return row;
    }

    private void link(final int before, final int after) {
        table.set(before, NEXT, after);
        table.set(after, PREVIOUS, before);
    }

    private int head() {
        return (int) queue.get(Name.HEAD);
    }

    private Market market(final int row) {
        return store.markets().find((int) table.get(row, INSTRUMENT));
    }
}
