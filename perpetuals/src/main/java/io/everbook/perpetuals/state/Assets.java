package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Int128;
import io.everbook.protocol.Reason;

/** What suspends withdrawals in each settlement asset (ADL-5). */
public final class Assets {
    private static final int DEFICIT_HIGH = 0;
    private static final int DEFICIT_LOW = 1;
    private static final int AWAITED_SWEEPS = 2;
    private static final int OVERRIDDEN = 3;

    private final Int128 sum = new Int128();
    private final Table table;

    Assets(final ExtensionHost host) {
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

    /** Sets whether withdrawals wait for a sweep of an instrument. */
    public void awaitSweep(final Market market, final boolean awaits) {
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

    /** Returns whether no money may leave. */
    public boolean isSuspended(final int asset) {
        final int row = table.find(asset);
        return table.get(row, OVERRIDDEN) == 0 && (table.get(row, AWAITED_SWEEPS) > 0 || deficitAt(row).signum() > 0);
    }

    private Int128 deficitAt(final int row) {
        return sum.set(table.get(row, DEFICIT_HIGH), table.get(row, DEFICIT_LOW));
    }
}
