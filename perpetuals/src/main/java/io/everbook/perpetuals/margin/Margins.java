package io.everbook.perpetuals.margin;

import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Sides;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.Side;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** The margin formulas for one instrument (MGN-3, MGN-4). */
public final class Margins {
    private final Int128 sum = new Int128();

    /** Returns the maintenance margin of a position at the mark. */
    public long maintenance(final Market market, final long size) {
        return maintenance(market, market.mark(), size);
    }

    /** Returns the maintenance margin of a position at any price. */
    public long maintenance(final Market market, final long price, final long size) {
        long value = market.value(price, Math.abs(size));
        sum.set(0);
        for (int tier = tierOf(market, value); tier >= 0; tier--) {
            final long floor = market.setting(Setting.floorIndex(tier));
            sum.addProduct(value - floor, Setting.rate(market.setting(Setting.termsIndex(tier))));
            value = floor;
        }
        return sum.divideCeil(MILLION).toLong();
    }

    /** Returns the initial margin of an exposure, which may have grown into a tier with a lower leverage. */
    public static long initial(final Market market, final long exposure, final long leverage) {
        return Exact.ceilDiv(
            exposure, market.hasSafeguards() ? Math.min(leverage, maxLeverage(market, exposure)) : leverage);
    }

    /** Returns the initial margin of a position without orders. */
    public static long position(final Market market, final long size, final long leverage) {
        return initial(market, market.value(market.mark(), Math.abs(size)), leverage);
    }

    /** Returns the exposure of a position together with the account's orders. */
    public static long exposure(final Market market, final int account, final long size) {
        return Math.max(
            exposure(market, account, size, Side.BUY, 0, 0), exposure(market, account, size, Side.SELL, 0, 0));
    }

    /** Returns the absolute value of a position after all orders of one side, and some more lots and value, fill. */
    static long exposure(
        final Market market, final int account, final long size, final Side side, final long addedLots,
        final long addedValue) {
        long orders = Exact.sum(market.listing().openValue(account, side), addedValue);
        if (orders != 0 && side == Side.SELL && market.hasSafeguards()) {
            orders = Math.max(orders, market.value(market.mark(), openLots(market, account, side) + addedLots));
        }
        return Math.abs(Exact.sum(market.value(market.mark(), size), Sides.sign(side) * orders));
    }

    /** Returns the value of an account's orders on one side at the mark. */
    static long atMark(final Market market, final int account, final Side side) {
        return market.value(market.mark(), openLots(market, account, side));
    }

    static long openLots(final Market market, final int account, final Side side) {
        return market.lots(market.listing().openQuantity(account, side));
    }

    static int maxLeverage(final Market market, final long exposure) {
        return Setting.leverage(market.setting(Setting.termsIndex(tierOf(market, exposure))));
    }

    private static int tierOf(final Market market, final long value) {
        int tier = 0;
        while (tier + 1 < market.get(Setting.TIER_COUNT) && value >= market.setting(Setting.floorIndex(tier + 1))) {
            tier++;
        }
        return tier;
    }
}
