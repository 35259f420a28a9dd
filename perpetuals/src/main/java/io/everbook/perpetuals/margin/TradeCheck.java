package io.everbook.perpetuals.margin;

import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.HeldMarks;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Sides;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.Wallets;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/** Checks the customers in a match (MGN-7), and the limits that even a bust must keep (POS-4). Read-only. */
public final class TradeCheck {
    /** A fill draws at most the position's value divided by this from the cross unit. */
    private static final long MAX_DRAW_DIVISOR = 100;

    private final Exact exact = new Exact();
    private final Margins margins = new Margins();
    private final Holdings holdings;
    private final Wallets wallets;
    private final HeldMarks heldMarks;
    private final Unit unit;

    /** Creates the rules over a store. */
    public TradeCheck(final Store store) {
        holdings = store.holdings();
        wallets = store.wallets();
        heldMarks = store.heldMarks();
        unit = new Unit(store);
    }

    /** Checks the taker unless it is being liquidated, then the maker, then the instrument. */
    public Verdict check(final Market market, final TradeView trade) {
        if (market.hasEnded() || wallets.isNearLimit(Ids.CLEARING, market)) {
            return Verdict.REFUSED;
        }
        final Side taker = trade.takerSide();
        final boolean isLiquidation = trade.tag(taker) != 0;
        if (trade.account(Side.BUY) == trade.account(Side.SELL)) {
            return isLiquidation ? Verdict.MAKER_UNFUNDED : checkSelfTrade(market, trade);
        }
        Verdict verdict = isLiquidation ? Verdict.TRADE : checkSide(market, trade, taker);
        if (verdict == Verdict.TRADE) {
            verdict = checkSide(market, trade, Sides.opposite(taker));
        }
        return verdict == Verdict.TRADE ? checkInstrument(market, trade) : verdict;
    }

    /** Checks a bust, or the trade that follows it at a corrected price. */
    public Reason checkCorrection(final Market market, final TradeView trade) {
        if (market.hasEnded()) {
            return Reason.WRONG_STATE;
        }
        final int buyer = trade.account(Side.BUY);
        final int seller = trade.account(Side.SELL);
        if (trade.price() < 1 || trade.price() > market.priceBound() || wallets.isNearLimit(Ids.CLEARING, market)
            || wallets.isNearLimit(buyer, market) || wallets.isNearLimit(seller, market)) {
            return Reason.AMOUNT_OVERFLOW;
        }
        final long lots = buyer == seller ? 0 : market.lots(trade.quantity());
        final boolean fits =
            trade.kind() == TradeView.Kind.CORRECTION || fits(market, buyer, lots) && fits(market, seller, -lots);
        return fits ? Reason.NONE : Reason.POSITION_LIMIT;
    }

    private boolean fits(final Market market, final int account, final long lots) {
        final int holding = holdings.find(account, market);
        final long size = holdings.size(holding);
        return Sides.reduces(size, lots)
            || Math.abs(size + lots) <= market.capacity() && holdings.hasRoom(account, market, holding);
    }

    private Verdict checkSide(final Market market, final TradeView trade, final Side side) {
        final boolean isTaker = side == trade.takerSide();
        final int account = trade.account(side);
        final int holding = holdings.find(account, market);
        final long size = holdings.size(holding);
        final long lots = Sides.sign(side) * market.lots(trade.quantity());
        final boolean reduces = Sides.reduces(size, lots);
        if (!reduces && isTooLarge(market, holding, Math.abs(size + lots)) || wallets.isNearLimit(account, market)) {
            return isTaker ? Verdict.TAKER_OVER_LIMIT : Verdict.MAKER_OVER_LIMIT;
        }
        unit.load(account, market, holding);
        final long equity = equityAfter(market, trade, side, size);
        if (reduces ? mayReduce(market, holding, lots, equity)
            : equity >= marginAfter(market, holding, lots) || mayDraw(market, trade, side)) {
            return Verdict.TRADE;
        }
        return isTaker ? Verdict.TAKER_UNFUNDED : Verdict.MAKER_UNFUNDED;
    }

    private long equityAfter(final Market market, final TradeView trade, final Side side, final long size) {
        final long lots = Sides.sign(side) * market.lots(trade.quantity());
        final long gain = market.value(market.mark() - trade.price(), lots);
        final long held = heldMarks.loss(market, size + lots) - heldMarks.loss(market, size);
        return Exact.sum(unit.usableEquity(), Exact.sum(gain - trade.fee(side), -held));
    }

    private boolean mayDraw(final Market market, final TradeView trade, final Side side) {
        final long draw = draw(market, trade, side);
        return draw > 0 && draw <= unit.loadCross(trade.account(side), market.asset()).withdrawable();
    }

    /** Returns the small shortfall that a customer's fill takes from the cross unit into an isolated one, or 0. */
    public long draw(final Market market, final TradeView trade, final Side side) {
        final int holding = holdings.find(trade.account(side), market);
        final long size = holdings.size(holding);
        final long lots = Sides.sign(side) * market.lots(trade.quantity());
        if (!holdings.isIsolated(holding) || !market.hasCrashRules() || Sides.reduces(size, lots)) {
            return 0;
        }
        unit.load(trade.account(side), market, holding);
        final long shortfall = Exact.sum(marginAfter(market, holding, lots), -equityAfter(market, trade, side, size));
        return shortfall > market.value(market.mark(), Math.abs(size + lots)) / MAX_DRAW_DIVISOR
            ? 0 : Math.max(0, shortfall);
    }

    private boolean isTooLarge(final Market market, final int holding, final long lots) {
        return lots > market.maxLots() || market.hasSafeguards()
            && holdings.leverage(holding) > Margins.maxLeverage(market, market.value(market.mark(), lots));
    }

    /** A fill far from the mark moves money to the other side, so it can spend only what a withdrawal could. */
    private boolean mayReduce(final Market market, final int holding, final long lots, final long equity) {
        final long maintenance = maintenanceAfter(market, holdings.size(holding), lots);
        if (equity >= 0 && exact.isProductAtLeast(equity, unit.maintenance(), unit.usableEquity(), maintenance)) {
            return true;
        }
        return (market.isPriced() || !market.hasCrashRules())
            && equity >= (market.hasSafeguards() ? marginAfter(market, holding, lots) : maintenance);
    }

    private long marginAfter(final Market market, final int holding, final long lots) {
        final long size = holdings.size(holding);
        final long leverage = holdings.leverage(holding);
        // Before version 8, a position can drift into a tier in which it needs more maintenance than initial margin.
        return Math.max(maintenanceAfter(market, size, lots), unit.positionMargin()
            - Margins.position(market, size, leverage) + Margins.position(market, size + lots, leverage));
    }

    private long maintenanceAfter(final Market market, final long size, final long lots) {
        return unit.maintenance() - margins.maintenance(market, size) + margins.maintenance(market, size + lots);
    }

    /** The position stays as it is, and the unit pays both fees. */
    private Verdict checkSelfTrade(final Market market, final TradeView trade) {
        if (wallets.isNearLimit(trade.account(Side.BUY), market)) {
            return Verdict.TAKER_OVER_LIMIT;
        }
        unit.load(trade.account(Side.BUY), market);
        final long needed = Math.max(unit.positionMargin(), unit.maintenance());
        if (Exact.sum(unit.usableEquity(), -trade.fee(Side.BUY) - trade.fee(Side.SELL)) < needed) {
            return Verdict.TAKER_UNFUNDED;
        }
        return market.isPriced() ? Verdict.TRADE : Verdict.UNPRICED;
    }

    private Verdict checkInstrument(final Market market, final TradeView trade) {
        final long lots = market.lots(trade.quantity());
        final long buyer = holdings.size(holdings.find(trade.account(Side.BUY), market));
        final long seller = holdings.size(holdings.find(trade.account(Side.SELL), market));
        if (!market.isPriced() && !(Sides.reduces(buyer, lots) && Sides.reduces(seller, -lots))) {
            return Verdict.UNPRICED;
        }
        final long rise =
            Math.max(0, buyer + lots) - Math.max(0, buyer) + Math.max(0, seller - lots) - Math.max(0, seller);
        final long room = market.lots(market.get(Setting.MAX_OPEN_INTEREST)) - market.get(Field.OPEN_INTEREST);
        return rise > Math.max(0, room) ? Verdict.TAKER_OVER_LIMIT : Verdict.TRADE;
    }
}
