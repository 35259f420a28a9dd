package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;

/**
 * The range of each index in the current and the previous period, which bounds the losses that the market can have
 * caused (LIQ-6). A period does not end while liquidations wait, so a loss is never forgotten before it is handled.
 */
public final class IndexRanges {
    private static final long PERIOD_MS = 3_600_000;

    private static final int HIGH = 0;
    private static final int LOW = 1;
    /** The highest open interest at a change of the index. */
    private static final int LOTS = 2;
    private static final int OPEN = 3;
    /** The offset of the same four columns for the previous period. */
    private static final int PREVIOUS = 4;
    private static final int START_MS = 8;

    private final ExtensionHost host;
    private final Table table;

    IndexRanges(final ExtensionHost host) {
        this.host = host;
        table = TableId.INDEX_RANGES.open(host, START_MS + 1);
    }

    /** Records an index or a settlement price, before it changes the market. */
    public void record(final Market market, final long price) {
        if (!market.hasSafeguards()) {
            return;
        }
        final long last = market.is(Field.INDEX) ? market.get(Field.INDEX) : price;
        final long lots = market.get(Field.OPEN_INTEREST);
        int row = table.find(market.id());
        if (row == Table.NONE) {
            row = table.findOrAdd(market.id());
            begin(row, last);
            if (lots > 0 && !market.allowsLiquidation()) {
                // These positions are older than the rule, and may have losses from any earlier price.
                extend(row, 1, lots);
                extend(row, market.priceBound(), lots);
            }
            copyToPrevious(row);
        } else if (Timer.nowMs(host) >= table.get(row, START_MS) + PERIOD_MS && market.allowsLiquidation()) {
            copyToPrevious(row);
            begin(row, last);
        }
        if (price != last) {
            extend(row, price, lots);
        }
    }

    /** Returns the index at the start of the previous period, which a gap has not changed yet. */
    public long open(final Market market) {
        final int row = table.find(market.id());
        return row == Table.NONE ? market.get(Field.INDEX) : table.get(row, PREVIOUS + OPEN);
    }

    /** Returns the highest index. Until the first price under this rule, any price is possible. */
    public long high(final Market market) {
        final int row = table.find(market.id());
        return row == Table.NONE ? market.priceBound() : higher(row, HIGH);
    }

    /** Returns how far the index, or the settlement price, has moved against a position. */
    public long adverseMove(final Market market, final long size) {
        final long price = market.get(market.is(Field.SETTLEMENT_PRICE) ? Field.SETTLEMENT_PRICE : Field.INDEX);
        return size > 0 ? high(market) - price : price - low(market);
    }

    /** Returns the most that all positions together can have lost to the index. */
    public long loss(final Market market) {
        final int row = table.find(market.id());
        return row == Table.NONE ? Long.MAX_VALUE : market.value(high(market) - low(market), higher(row, LOTS));
    }

    private long low(final Market market) {
        final int row = table.find(market.id());
        return row == Table.NONE ? 1 : Math.min(table.get(row, LOW), table.get(row, PREVIOUS + LOW));
    }

    private long higher(final int row, final int column) {
        return Math.max(table.get(row, column), table.get(row, PREVIOUS + column));
    }

    private void begin(final int row, final long price) {
        table.set(row, OPEN, price);
        table.set(row, HIGH, price);
        table.set(row, LOW, price);
        table.set(row, LOTS, 0);
        table.set(row, START_MS, Timer.nowMs(host));
    }

    private void extend(final int row, final long price, final long lots) {
        table.set(row, HIGH, Math.max(table.get(row, HIGH), price));
        table.set(row, LOW, Math.min(table.get(row, LOW), price));
        table.set(row, LOTS, Math.max(table.get(row, LOTS), lots));
    }

    private void copyToPrevious(final int row) {
        for (int column = 0; column < PREVIOUS; column++) {
            table.set(row, PREVIOUS + column, table.get(row, column));
        }
    }
}
