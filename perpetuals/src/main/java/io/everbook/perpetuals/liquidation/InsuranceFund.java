package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.Table;
import io.everbook.api.extension.TradeView;
import io.everbook.perpetuals.margin.Margins;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.perpetuals.wire.Setting;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** Computes and makes the payments between wallets and the insurance fund (LIQ-4 to LIQ-6). */
public final class InsuranceFund {
    private static final long HOUR_MS = 3_600_000;

    private final Exact exact = new Exact();
    private final Margins margins = new Margins();
    private final Store store;

    /** Creates the rules over a store. */
    public InsuranceFund(final Store store) {
        this.store = store;
    }

    /** Returns the part of a unit's equity that belongs to some lots of a position. */
    long share(final Unit unit, final Market market, final long size, final long lots) {
        final long margin = margins.maintenance(market, size);
        final long fall = margin - margins.maintenance(market, Math.abs(size) - lots);
        return unit.equity() < 0 && market.hasSafeguards()
            ? exact.floor(-deficit(unit, market, size, margin), fall, margin)
            : exact.floor(unit.equity(), fall, unit.maintenance());
    }

    /** A deficit belongs to the positions against which the index has moved, and what that leaves to all. */
    private long deficit(final Unit unit, final Market market, final long size, final long margin) {
        final Holdings holdings = store.holdings();
        long losses = 0;
        for (int holding = unit.first(); holding != Table.NONE; holding = holdings.next(holding)) {
            losses += indexLoss(holdings.market(holding), holdings.size(holding));
        }
        final long explained = Math.min(-unit.equity(), losses);
        return (explained == 0 ? 0 : exact.floor(explained, indexLoss(market, size), losses))
            + exact.floor(-unit.equity() - explained, margin, unit.maintenance());
    }

    private long indexLoss(final Market market, final long size) {
        return market.value(store.ranges().adverseMove(market, size), Math.abs(size));
    }

    /** Returns what the fund receives for a liquidation fill that has not been booked yet. */
    long toFund(final Unit unit, final Market market, final TradeView trade) {
        final long size = store.holdings().size(store.holdings().find(unit.account(), market));
        final long lots = market.lots(trade.quantity());
        final long gain = Long.signum(size) * market.value(trade.price() - market.mark(), lots);
        final long surplus = Exact.sum(share(unit, market, size, lots), gain);
        return Math.min(surplus, exact.ceil(market.value(trade.price(), lots), market.get(Setting.PENALTY), MILLION));
    }

    /** Returns the most that the fund pays for an instrument in a clock hour. */
    public long limit(final Market market) {
        if (market.get(Setting.FUND_LIMIT) != Setting.DERIVED_FUND_LIMIT) {
            return market.get(Setting.FUND_LIMIT);
        }
        return market.hasSafeguards()
            ? margins.maintenance(market, store.ranges().open(market), market.maxLots())
            : Long.MAX_VALUE;
    }

    /** Returns the most that the fund can pay for an instrument now. */
    public long capacity(final Market market) {
        final long allowance = Math.min(limit(market), store.ranges().loss(market)) - paid(market);
        return Math.max(0, Math.min(allowance, store.host().available(Ids.FUND, market.asset())));
    }

    /** Pays as much of a deficit as it can, and returns that amount. */
    long cover(final Unit unit, final Market market, final long deficit) {
        final long amount = Math.min(deficit, capacity(market));
        settle(unit, market, -amount, 0);
        return amount;
    }

    /** Moves a signed amount from a unit's wallet to the fund, on behalf of an instrument. */
    void settle(final Unit unit, final Market market, final long toFund, final long tradeId) {
        final int account = unit.account();
        final long paid = store.wallets().credit(Ids.FUND, account, market, unit.first(), -toFund, Purpose.INSURANCE);
        if (paid > 0) {
            market.set(Field.FUND_PAID, paid(market) + paid);
            market.set(Field.FUND_HOUR, store.nowMs() / HOUR_MS);
        }
        if (paid != 0) {
            store.events().insuranceSettled(account, market, unit.first(), -paid, tradeId);
        }
    }

    /** Returns what the fund has paid for an instrument in this clock hour. */
    public long paid(final Market market) {
        return market.get(Field.FUND_HOUR) == store.nowMs() / HOUR_MS ? market.get(Field.FUND_PAID) : 0;
    }
}
