package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.protocol.Reason;

/** What suspends withdrawals in each settlement asset (ADL-5). */
public final class Assets {
    private static final int DEFICIT_HIGH = 0;
    private static final int DEFICIT_LOW = 1;
    private static final int AWAITED_SWEEPS = 2;
    private static final int OVERRIDDEN = 3;
    /** A deficit is negligible if the fund is at least this many times as large. */
    private static final long NEGLIGIBLE = 1_000;

    private final Int128 sum = new Int128();
    private final ExtensionHost host;
    private final Table table;

    Assets(final ExtensionHost host) {
        this.host = host;
        table = TableId.ASSETS.open(host, OVERRIDDEN + 1);
    }

    /** Registers a settlement asset. */
    public void add(final int asset) {
        table.findOrAdd(asset);
    }

    /** Returns the sum of the known negative equity, as a positive amount. */
    public long deficit(final int asset) {
        return deficitAt(table.find(asset)).toLong();
    }

    /** Changes the sum of the known negative equity. */
    public void addDeficit(final int asset, final long amount) {
        if (amount != 0) {
            final int row = table.find(asset);
            deficitAt(row).addProduct(amount, 1);
            table.set(row, DEFICIT_HIGH, sum.high());
            table.set(row, DEFICIT_LOW, sum.low());
        }
    }

    void awaitSweep(final Market market, final boolean awaits) {
        if (market.is(Field.AWAITS_SWEEP) != awaits) {
            market.set(Field.AWAITS_SWEEP, awaits);
            final int row = table.find(market.asset());
            table.set(row, AWAITED_SWEEPS, table.get(row, AWAITED_SWEEPS) + (awaits ? 1 : -1));
        }
    }

    /** Decides an operator's override. */
    public Reason override(final long asset, final long allowed) {
        final int row = table.find(asset);
        if (row == Table.NONE || allowed != 0 && allowed != 1) {
            return Reason.INVALID_FIELD;
        }
        table.set(row, OVERRIDDEN, allowed);
        return Reason.NONE;
    }

    /** Returns whether gains are held back. Before logic version 8, no money may leave at all. */
    public boolean isSuspended(final int asset) {
        return table.get(table.find(asset), OVERRIDDEN) == 0 && shortfall(asset) > 0;
    }

    /** Returns the deficit unless it is negligible, or the largest value while it is unknown. */
    long shortfall(final int asset) {
        final int row = table.find(asset);
        if (table.get(row, AWAITED_SWEEPS) > 0) {
            return Long.MAX_VALUE;
        }
        final long deficit = deficitAt(row).toLong();
        return deficit > 0 && Store.hasSafeguards(host) && deficit <= host.available(Ids.FUND, asset) / NEGLIGIBLE
            ? 0 : deficit;
    }

    private Int128 deficitAt(final int row) {
        return sum.set(table.get(row, DEFICIT_HIGH), table.get(row, DEFICIT_LOW));
    }
}
