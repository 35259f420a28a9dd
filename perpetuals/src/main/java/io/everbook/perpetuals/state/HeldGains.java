package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Exact;

/**
 * What accounts have gained while an asset had a shortfall (ADL-5). Each asset counts its shortfalls, so one write
 * releases all accounts: the count is odd while gains are held, and a gain with another count has lapsed.
 */
public final class HeldGains {
    private static final int COUNT = 0;
    private static final int AMOUNT = 1;

    private final Assets assets;
    private final Table table;
    private final Table counts;

    HeldGains(final ExtensionHost host, final Assets assets) {
        this.assets = assets;
        table = TableId.HELD_GAINS.open(host, AMOUNT + 1);
        counts = TableId.SHORTFALLS.open(host, COUNT + 1);
    }

    /** Returns whether gains in an instrument are recorded now. */
    public boolean applies(final Market market) {
        return market.hasSafeguards() && assets.shortfall(market.asset()) > 0;
    }

    /** Records a gain. Losses are not deducted, so that an account cannot trade its way out of the hold. */
    public void add(final int account, final Market market, final long gain) {
        if (gain > 0 && applies(market)) {
            final int asset = market.asset();
            counts.set(counts.findOrAdd(asset), COUNT, count(asset) | 1);
            final long amount = Exact.sum(gain(account, asset), gain);
            final int row = table.findOrAdd(TableId.key(account, asset));
            table.set(row, COUNT, count(asset));
            table.set(row, AMOUNT, amount);
        }
    }

    /** Releases all gains in an asset if its shortfall has ended. */
    public void review(final int asset) {
        if (counts.size() > 0 && count(asset) % 2 == 1 && assets.shortfall(asset) == 0) {
            counts.set(counts.find(asset), COUNT, count(asset) + 1);
        }
    }

    /** Returns the amount that an account cannot take out, given a further gain that has not been recorded yet. */
    public long held(final int account, final int asset, final long pending) {
        final long gain = Exact.sum(gain(account, asset), pending);
        return gain > 0 && assets.isSuspended(asset) ? Math.min(gain, assets.shortfall(asset)) : 0;
    }

    /** Forgets an account. */
    public void remove(final int account, final int asset) {
        final int row = table.find(TableId.key(account, asset));
        if (row != Table.NONE) {
            table.remove(row);
        }
    }

    private long gain(final int account, final int asset) {
        final int row = table.find(TableId.key(account, asset));
        return row != Table.NONE && table.get(row, COUNT) == count(asset) ? table.get(row, AMOUNT) : 0;
    }

    private long count(final int asset) {
        return counts.get(counts.find(asset), COUNT);
    }
}
