package io.everbook.engine;

import io.everbook.api.Balances;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.agrona.collections.Long2LongHashMap;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A worked example of a risk policy, for contracts that are bought and sold on margin (RSK-3). It uses the api alone.
 *
 * <p>Each unit of an account's position ties up a fixed margin of the asset that is paid, and so does each unit by
 * which an order would enlarge it; accounts may be short. An account whose funds don't exceed the margin of its
 * position by a quarter may only reduce it. Gains and losses are booked by the clearing house, with AdjustBalance.
 */
final class MarginPolicy implements RiskPolicy {
    private final Balances balances;
    private final long margin;
    private final Long2LongHashMap rowOf = new Long2LongHashMap(-1);
    private long[] keys = new long[16];
    private long[] positions = new long[16];
    private int count;

    MarginPolicy(final Balances balances, final long margin) {
        this.balances = balances;
        this.margin = margin;
    }

    @Override
    public Reason judge(final RiskOrder order) {
        final long needed = Math.abs(position(order)) * margin;
        final boolean called = balances.balance(order.account(), order.quoteAsset()) * 4 < needed * 5;
        return called && enlarges(order) > 0 ? Reason.RISK_REFUSED : Reason.NONE;
    }

    @Override
    public int reservedAsset(final RiskOrder order) {
        return order.quoteAsset();
    }

    @Override
    public long reserve(final RiskOrder order) {
        return enlarges(order) * margin;
    }

    /** By how much an order would enlarge the position, what it reduces aside. */
    private long enlarges(final RiskOrder order) {
        final long position = position(order);
        final boolean reduces = order.side() == Side.BUY ? position < 0 : position > 0;
        return Math.max(0, order.quantity() - (reduces ? Math.abs(position) : 0));
    }

    /** A busted trade has a quantity below 0, and takes back what it did. */
    @Override
    public void settle(final RiskOrder order, final long price, final long quantity) {
        final int row = row(order.account(), order.instrument());
        final long before = positions[row];
        positions[row] += order.side() == Side.BUY ? quantity : -quantity;
        balances.reserve(
            order.account(), order.quoteAsset(), (Math.abs(positions[row]) - Math.abs(before)) * margin);
    }

    private long position(final RiskOrder order) {
        final long row = rowOf.get(key(order.account(), order.instrument()));
        return row < 0 ? 0 : positions[(int) row];
    }

    private int row(final int account, final int instrument) {
        final long key = key(account, instrument);
        final long row = rowOf.get(key);
        return row < 0 ? append(key) : (int) row;
    }

    private int append(final long key) {
        if (count == keys.length) {
            keys = Arrays.copyOf(keys, count * 2);
            positions = Arrays.copyOf(positions, count * 2);
        }
        rowOf.put(key, count);
        keys[count] = key;
        return count++;
    }

    private static long key(final int account, final int instrument) {
        return (long) account << 32 | instrument;
    }

    /** In the order in which positions came to be, not in that of the map. */
    @Override
    public void write(final LongConsumer out) {
        out.accept(count);
        for (int i = 0; i < count; i++) {
            out.accept(keys[i]);
            out.accept(positions[i]);
        }
    }

    @Override
    public void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            final int row = append(in.getAsLong());
            positions[row] = in.getAsLong();
        }
    }
}
