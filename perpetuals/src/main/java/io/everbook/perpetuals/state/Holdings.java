package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.math.Int128;

/**
 * What each account has in each perpetual: a position (POS-1), margin settings and an isolated wallet. A holding is a
 * row number, and {@link Table#NONE} reads as an empty one. Cross holdings with a position or a live order are linked
 * into their unit.
 */
public final class Holdings {
    private static final int MAX_PER_UNIT = 256;

    private static final int SIZE = 0;
    private static final int COST = 1;
    private static final int CHECKPOINT_HIGH = 2;
    private static final int CHECKPOINT_LOW = 3;
    private static final int LEVERAGE = 4;
    private static final int ISOLATED = 5;
    private static final int WALLET = 6;
    private static final int ATTEMPT = 7;
    /** The unit's next holding plus LINK_BIAS, so that 0 means that the holding is not linked. */
    private static final int LINK = 8;
    private static final int LINK_BIAS = 2;

    private static final int UNIT_FIRST = 0;
    private static final int UNIT_COUNT = 1;

    private final Markets markets;
    private final Table table;
    private final Table units;

    Holdings(final ExtensionHost host, final Markets markets) {
        this.markets = markets;
        table = TableId.HOLDINGS.open(host, LINK + 1);
        units = TableId.CROSS_UNITS.open(host, UNIT_COUNT + 1);
    }

    /** Returns a holding, or NONE. */
    public int find(final int account, final Market market) {
        return table.find(TableId.key(account, market.id()));
    }

    /** Returns a holding, which it adds if necessary. */
    public int findOrAdd(final int account, final Market market) {
        return table.findOrAdd(TableId.key(account, market.id()));
    }

    /** Returns whether a row is in use. */
    public boolean exists(final int holding) {
        return table.exists(holding);
    }

    public int account(final int holding) {
        return TableId.upper(table.key(holding));
    }

    /** Returns the perpetual. */
    public Market market(final int holding) {
        return markets.find((int) table.key(holding));
    }

    /** Returns the position in lots, which is negative if short. */
    public long size(final int holding) {
        return table.get(holding, SIZE);
    }

    /** Returns the cost, with the sign of the size. */
    public long cost(final int holding) {
        return table.get(holding, COST);
    }

    /** Returns the average entry price for display, rounded down, or 0 (POS-3). */
    public long entryPrice(final Market market, final int holding) {
        return size(holding) == 0 ? 0 : cost(holding) / market.value(1, size(holding));
    }

    /** Returns the unrealised profit (POS-3). */
    public long unrealised(final Market market, final int holding) {
        return market.value(market.mark(), size(holding)) - cost(holding);
    }

    /** Changes the position, its slot and the open interest. */
    public void position(final Market market, final int holding, final long size, final long cost) {
        final long before = size(holding);
        table.set(holding, SIZE, size);
        table.set(holding, COST, cost);
        market.add(Field.OPEN_INTEREST, Math.max(0, size) - Math.max(0, before));
        if (before == 0) {
            market.takeSlot(holding);
        } else if (size == 0) {
            market.freeSlot(holding);
        }
    }

    /** Reads the funding checkpoint, and returns the target. */
    public Int128 checkpoint(final int holding, final Int128 target) {
        return target.set(table.get(holding, CHECKPOINT_HIGH), table.get(holding, CHECKPOINT_LOW));
    }

    /** Moves the funding checkpoint. */
    public void moveCheckpoint(final int holding, final Int128 index) {
        table.set(holding, CHECKPOINT_HIGH, index.high());
        table.set(holding, CHECKPOINT_LOW, index.low());
    }

    public long leverage(final int holding) {
        return Math.max(1, table.get(holding, LEVERAGE));
    }

    public void leverage(final int holding, final long leverage) {
        table.set(holding, LEVERAGE, leverage);
    }

    /** Returns whether the holding is a unit of its own. */
    public boolean isIsolated(final int holding) {
        return table.get(holding, ISOLATED) != 0;
    }

    /** Sets the margin mode, without moving money. */
    public void isolate(final int holding, final boolean isolated) {
        unlink(holding);
        table.set(holding, ISOLATED, isolated ? 1 : 0);
    }

    /** Returns the isolated wallet. */
    public long wallet(final int holding) {
        return table.get(holding, WALLET);
    }

    void addToWallet(final int holding, final long amount) {
        table.set(holding, WALLET, Exact.sum(wallet(holding), amount));
    }

    /** Returns the number of the last attempt to close the position by force. */
    public long attempt(final int holding) {
        return table.get(holding, ATTEMPT);
    }

    /** Records an attempt to close the position by force. */
    public void attempt(final int holding, final long attempt) {
        table.set(holding, ATTEMPT, attempt);
    }

    /** Returns the first holding of a cross unit, or NONE. */
    public int firstCross(final int account, final int asset) {
        final int unit = units.find(TableId.key(account, asset));
        return unit == Table.NONE ? Table.NONE : (int) units.get(unit, UNIT_FIRST);
    }

    /** Returns the next holding of the same unit, or NONE. */
    public int next(final int holding) {
        return isLinked(holding) ? (int) table.get(holding, LINK) - LINK_BIAS : Table.NONE;
    }

    /** Returns whether the account's unit has the instrument already, or has room for it (NUM-4). */
    public boolean hasRoom(final int account, final Market market, final int holding) {
        return isLinked(holding) || isIsolated(holding)
            || units.get(units.find(TableId.key(account, market.asset())), UNIT_COUNT) < MAX_PER_UNIT;
    }

    /** Returns a holding that counts towards its unit from now on. */
    public int use(final int account, final Market market) {
        final int holding = findOrAdd(account, market);
        if (!isLinked(holding) && !isIsolated(holding)) {
            table.set(holding, LINK, firstCross(account, market.asset()) + LINK_BIAS);
            final int unit = units.findOrAdd(TableId.key(account, market.asset()));
            units.set(unit, UNIT_FIRST, holding);
            units.set(unit, UNIT_COUNT, units.get(unit, UNIT_COUNT) + 1);
        }
        return holding;
    }

    /** Takes a holding without position or order out of its unit. The row stays only if it has settings. */
    public void release(final int holding) {
        if (leverage(holding) == 1 && !isIsolated(holding)) {
            remove(holding);
        } else {
            unlink(holding);
        }
    }

    /** Removes a holding without position, order or wallet. */
    public void remove(final int holding) {
        unlink(holding);
        table.remove(holding);
    }

    private boolean isLinked(final int holding) {
        return table.get(holding, LINK) != 0;
    }

    private void unlink(final int holding) {
        if (!isLinked(holding)) {
            return;
        }
        final int unit = units.find(TableId.key(account(holding), market(holding).asset()));
        int before = (int) units.get(unit, UNIT_FIRST);
        if (before == holding) {
            units.set(unit, UNIT_FIRST, next(holding));
        } else {
            while (next(before) != holding) {
                before = next(before);
            }
            table.set(before, LINK, table.get(holding, LINK));
        }
        table.set(holding, LINK, 0);
        units.set(unit, UNIT_COUNT, units.get(unit, UNIT_COUNT) - 1);
        if (units.get(unit, UNIT_COUNT) == 0) {
            units.remove(unit);
        }
    }
}
