package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.TradeView;
import io.everbook.perpetuals.margin.Margins;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.perpetuals.wire.Setting;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** Computes and makes the payments between wallets and the insurance fund (LIQ-4, LIQ-5). */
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
        final long fall = margins.maintenance(market, size) - margins.maintenance(market, Math.abs(size) - lots);
        return exact.floor(unit.equity(), fall, unit.maintenance());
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
        return market.get(Setting.FUND_LIMIT);
    }

    /** Returns the most that the fund can pay for an instrument now. */
    public long capacity(final Market market) {
        final long allowance = limit(market) - paid(market);
        return Math.max(0, Math.min(allowance, store.host().available(Ids.FUND, market.asset())));
    }

    /** Pays as much of a deficit as it can. */
    void cover(final Unit unit, final Market market, final long deficit) {
        settle(unit, market, -Math.min(deficit, capacity(market)), 0);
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
