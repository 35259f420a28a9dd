package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Exact;

/**
 * The profit that accounts have realised while an asset had a shortfall (ADL-5). Each asset counts its shortfalls, so
 * one write releases all accounts: the count is odd while gains are held, and a gain with another count has lapsed.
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

    /** Records the profit of a fill. Losses are not deducted, because a loss to a partner would free the gain. */
    public void onProfit(final int account, final Market market, final long profit) {
        final int asset = market.asset();
        if (profit > 0 && market.hasSafeguards() && assets.shortfall(asset) > 0) {
            counts.set(counts.findOrAdd(asset), COUNT, count(asset) | 1);
            final long amount = Exact.sum(gain(account, asset), profit);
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

    /** Returns the amount that an account cannot take out. */
    public long held(final int account, final int asset) {
        final long gain = gain(account, asset);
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
