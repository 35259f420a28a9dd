package io.everbook.perpetuals.margin;

import io.everbook.api.extension.Listing;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.state.Market;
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

    /** Returns the initial margin of a position without orders. */
    public static long position(final Market market, final long size, final long leverage) {
        return Exact.ceilDiv(market.value(market.mark(), Math.abs(size)), leverage);
    }

    /** Returns the exposure of a position together with the account's orders. */
    public static long exposure(final Market market, final int account, final long size) {
        final Listing listing = market.listing();
        return exposure(market, size, listing.openValue(account, Side.BUY), listing.openValue(account, Side.SELL));
    }

    static long exposure(final Market market, final long size, final long bids, final long offers) {
        final long value = market.value(market.mark(), size);
        return Math.max(Math.abs(Exact.sum(value, bids)), Math.abs(Exact.sum(value, -offers)));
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
