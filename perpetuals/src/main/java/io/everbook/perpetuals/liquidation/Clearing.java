package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Table;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.perpetuals.margin.Positions;
import io.everbook.perpetuals.margin.TradeCheck;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.market.FundingRates;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/** Checks and books trades of every kind, and keeps the watchlist and the rankings in step with the units. */
public final class Clearing {
    private final Store store;
    private final Holdings holdings;
    private final TradeCheck check;
    private final Positions positions;
    private final FundingRates rates;
    private final Liquidation liquidation;
    private final Watchlist watchlist;
    private final Rankings rankings;
    private final Budget budget;
    private final Unit unit;

    /** Creates the rules over a store. */
    public Clearing(final Store store) {
        this.store = store;
        holdings = store.holdings();
        check = new TradeCheck(store);
        positions = new Positions(store);
        rates = new FundingRates(store);
        liquidation = new Liquidation(store);
        watchlist = new Watchlist(store);
        rankings = new Rankings(store);
        budget = new Budget(store.host());
        unit = new Unit(store);
    }

    /** Checks a match. Read-only. */
    public Verdict check(final Market market, final TradeView trade) {
        final boolean isLiquidation = trade.tag(trade.takerSide()) == Ids.LIQUIDATION;
        final Verdict verdict = isLiquidation ? liquidation.check(market, trade) : Verdict.TRADE;
        return verdict == Verdict.TRADE ? check.check(market, trade) : verdict;
    }

    public void book(final Market market, final TradeView trade) {
        final int tag = trade.tag(trade.takerSide());
        // These amounts are computed first, so that they are those that the check has allowed.
        final long toFund = tag == Ids.LIQUIDATION ? liquidation.beforeFill(market, trade) : 0;
        if (trade.kind() == TradeView.Kind.MATCH || trade.kind() == TradeView.Kind.AUCTION) {
            drawMargin(market, trade, Side.BUY);
            drawMargin(market, trade, Side.SELL);
        }
        rates.catchUp(market);
        final int buyer = positions.fill(market, trade, Side.BUY);
        final int seller = positions.fill(market, trade, Side.SELL);
        if (tag != 0) {
            budget.spend(Budget.Work.FILLS, 1);
        } else if (trade.kind() != TradeView.Kind.MATCH) {
            market.requestSweep();
        }
        if (tag == Ids.LIQUIDATION) {
            liquidation.afterFill(market, trade, toFund);
        } else if (tag == Ids.DELEVERAGING) {
            liquidation.afterDeleveragingFill(market, trade);
        } else if (tag == Ids.FINAL_SETTLEMENT) {
            liquidation.afterSettlementFill(market, trade);
        }
        afterFill(market, buyer, trade.kind());
        if (seller != buyer) {
            afterFill(market, seller, trade.kind());
        }
    }

    private void drawMargin(final Market market, final TradeView trade, final Side side) {
        final long amount = trade.account(Side.BUY) == trade.account(Side.SELL) ? 0 : check.draw(market, trade, side);
        if (amount > 0) {
            final int holding = holdings.find(trade.account(side), market);
            store.wallets().addMargin(market, holding, amount);
            store.events().marginMoved(market, holding);
        }
    }

    /** Releases a holding, which need not exist, if it is unused, or else its spare isolated margin. */
    public void release(final int holding) {
        releaseIfUnused(holding);
        positions.releaseMargin(holding);
    }

    private void releaseIfUnused(final int holding) {
        final boolean mayReturnMoney = holdings.exists(holding) && holdings.wallet(holding) > 0;
        positions.releaseIfUnused(holding);
        if (mayReturnMoney && rankings.isInUse()) {
            rankings.onChange(unit.loadCross(holdings.account(holding), holdings.market(holding).asset()), Table.NONE);
        }
    }

    /** Forgets an account, unless it has an isolated wallet. Its units are empty, and leave the watchlist when due. */
    public Reason closeAccount(final int account) {
        for (Market market = store.markets().first(); market != null; market = store.markets().next(market)) {
            final int holding = holdings.find(account, market);
            if (holdings.size(holding) != 0 || holdings.wallet(holding) != 0) {
                return Reason.ACCOUNT_NOT_EMPTY;
            }
            if (holding != Table.NONE) {
                positions.remove(holding);
            }
            store.gains().remove(account, market.asset());
        }
        return Reason.NONE;
    }

    private void afterFill(final Market market, final int holding, final TradeView.Kind kind) {
        final int account = holdings.account(holding);
        final boolean wasChecked = kind == TradeView.Kind.MATCH;
        if (!wasChecked || !watchlist.isEmpty() || rankings.isInUse() || holdings.size(holding) == 0) {
            watchlist.afterTrade(unit.load(account, market, holding), market);
            if (rankings.isInUse()) {
                rankings.onChange(unit, holding);
            }
        }
        if (holdings.size(holding) == 0) {
            rankings.remove(account, market);
            if (kind == TradeView.Kind.OFF_BOOK) {
                releaseIfUnused(holding);
            } else if (kind == TradeView.Kind.BUST || kind == TradeView.Kind.CORRECTION) {
                // Not at once, because a correction reopens the position and needs its isolated wallet.
                Timer.RELEASE.setNow(store.host(), holding);
            }
        }
    }
}
