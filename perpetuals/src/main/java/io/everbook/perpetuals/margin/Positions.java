package io.everbook.perpetuals.margin;

import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.TradeView;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Sides;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.protocol.Side;

/** Books fills (POS-2, POS-4), and releases holdings that are no longer used. */
public final class Positions {
    private final Exact exact = new Exact();
    private final Store store;
    private final Holdings holdings;
    private final FundingPayments funding;
    private final OrderMargins orderMargins;
    private final Unit unit;

    /** Creates the rules over a store. */
    public Positions(final Store store) {
        this.store = store;
        holdings = store.holdings();
        funding = new FundingPayments(store);
        orderMargins = new OrderMargins(store);
        unit = new Unit(store);
    }

    /** Books one side of a trade, and returns the holding. */
    public int fill(final Market market, final TradeView trade, final Side side) {
        final int account = trade.account(side);
        final int holding = holdings.use(account, market);
        funding.settle(market, holding);

        final long size = holdings.size(holding);
        final long cost = holdings.cost(holding);
        final long wallet = holdings.wallet(holding);
        final long lots = Sides.sign(side) * market.lots(trade.quantity());
        final long closed = (size ^ lots) < 0 ? Exact.clamp(size, Math.abs(lots)) : 0;
        final long released = closed == 0 ? 0 : exact.ceil(cost, Math.abs(closed), Math.abs(size));
        final long realised = market.value(trade.price(), closed) - released;
        holdings.position(market, holding, size + lots, cost - released + market.value(trade.price(), lots + closed));
        market.recordUse(Math.abs(size + lots), trade.price());

        store.wallets().credit(Ids.CLEARING, account, market, holding, realised, Purpose.PROFIT);
        // The engine has charged the fee to the account's balance, which an isolated wallet must refund.
        store.wallets().addMargin(market, holding, -trade.fee(side));
        if (store.gains().applies(market)) {
            // A partner can also pay by taking over an unrealised loss, which frees as much money as a profit does.
            final long after = unit.load(account, market, holding).unrealised();
            final long before = after + realised - market.value(market.mark() - trade.price(), lots);
            store.gains().add(account, market, realised - trade.fee(side) + Math.min(0, after) - Math.min(0, before));
        }
        if (trade.tag(side) == 0 && trade.account(Side.BUY) != trade.account(Side.SELL)
            && (trade.kind() == TradeView.Kind.MATCH || trade.kind() == TradeView.Kind.AUCTION)) {
            orderMargins.onClosed(market, holding, wallet, size, closed);
            orderMargins.onOpened(market, holding, trade.price(), lots + closed);
        }
        store.events().filled(market, holding, trade, side, realised);
        return holding;
    }

    /** Returns the isolated margin that a holding, which need not exist, no longer needs (MGN-9). */
    public void releaseMargin(final int holding) {
        orderMargins.release(holding);
    }

    /** Removes a holding without position, order or wallet. */
    public void remove(final int holding) {
        orderMargins.remove(holding);
        holdings.remove(holding);
    }

    /** Releases a holding if it has neither position nor order, and returns a positive isolated wallet (MGN-9). */
    public void releaseIfUnused(final int holding) {
        if (!holdings.exists(holding) || holdings.size(holding) != 0) {
            return;
        }
        final Market market = holdings.market(holding);
        if (market.listing().orderCount(holdings.account(holding)) == 0) {
            if (holdings.wallet(holding) > 0) {
                store.wallets().addMargin(market, holding, -holdings.wallet(holding));
                store.events().marginMoved(market, holding);
            }
            orderMargins.remove(holding);
            holdings.release(holding);
        }
    }
}
