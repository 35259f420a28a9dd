package io.everbook.engine.trade;

import io.everbook.api.Balances;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.TradeView.Kind;
import io.everbook.api.extension.Verdict;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.extension.host.TradeFacts;
import io.everbook.engine.extension.host.Transaction;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.risk.Position;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.risk.RecentTrades;
import io.everbook.engine.session.Operator;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.WideSums;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Has an extension check and settle the trades of its instruments (EXT-6). A trade is settled before its orders are
 * filled. If the extension fails, the trade does not happen, so no published trade is ever unsettled.
 */
public final class ExtensionClearing {
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final OrderSlab slab;
    private final BalanceTable balances;
    private final Positions positions;
    private final RecentTrades trades;
    private final OrderFees fees;
    private final ExtensionCalls calls;
    private final Transaction transaction;
    private final TradeFacts trade = new TradeFacts();
    /** Whether the taker of the current match is a forced order, which pays no fee. */
    private boolean isTakerForced;

    public ExtensionClearing(final EngineState state, final ExtensionCalls calls) {
        this.state = state;
        this.calls = calls;
        slab = state.slab();
        balances = state.ledger().balances();
        positions = state.ledger().allPositions();
        trades = state.ledger().trades();
        fees = new OrderFees(state);
        transaction = calls.transaction();
    }

    /**
     * Checks a match, which becomes the current trade. A trial passes what its earlier matches would have added to the
     * trade id and to the notionals of both orders.
     */
    Verdict check(
        final Instrument instrument,
        final int taker,
        final int maker,
        final long quantity,
        final long earlierTrades,
        final long takerNotional,
        final long makerNotional) {
        trade.describe(Kind.MATCH, instrument.id(), instrument.lastTradeId() + earlierTrades + 1, slab.price(maker),
            quantity, slab.side(taker) == BUY ? Side.BUY : Side.SELL);
        describeSide(instrument, taker, false, takerNotional);
        isTakerForced = trade.tag(trade.takerSide()) != 0 && state.ownerOf(taker).id() == Operator.SESSION;
        describeSide(instrument, maker, true, makerNotional);
        return calls.checkTrade(instrument, trade);
    }

    /** Checks a trade of an uncross in the same way. The buyer counts as the taker. */
    public Verdict checkAuction(
        final Instrument instrument, final int buy, final int sell, final long price, final long quantity,
        final long earlierTrades, final long buyNotional, final long sellNotional) {
        trade.describe(
            Kind.AUCTION, instrument.id(), instrument.lastTradeId() + earlierTrades + 1, price, quantity, Side.BUY);
        describeSide(instrument, buy, false, buyNotional);
        describeSide(instrument, sell, false, sellNotional);
        return calls.checkTrade(instrument, trade);
    }

    public boolean hasFailed(final Instrument instrument) {
        return calls.hosts().of(instrument).hasFailed();
    }

    private void describeSide(final Instrument instrument, final int order, final boolean made, final long earlier) {
        final int raised = state.policyFaults().raised();
        final boolean isFree = rates(order) == 0 || made && waivesRebate(order);
        final long fee = isFree ? 0 : fees.due(state.fees(), instrument, order,
            OrderFees.rate(rates(order), made), OrderTerms.sum(fees.notional(order, made), earlier), value(instrument));
        if (state.policyFaults().raised() != raised) {
            state.policyFaults().halt(instrument.id());
        }
        final boolean isRequested = state.ownerOf(order).id() == Operator.SESSION;
        trade.party(slab.side(order) - BUY, state.accounts().idOf(slab.account(order)), fee,
            isRequested ? ExtensionIds.tagOfOrder(slab.clientIdHigh(order)) : state.extensions().tagOf(order));
    }

    private boolean waivesRebate(final int maker) {
        return isTakerForced && OrderFees.rate(rates(maker), true) < 0 && state.has(Feature.FUNDED_REBATES);
    }

    private long rates(final int order) {
        return state.ledger().funds().get(order, OrderFunds.RATES);
    }

    private long value(final Instrument instrument) {
        return instrument.terms().quote().units(trade.price(), trade.quantity());
    }

    /** Settles a trade that has no taker, and returns whether the caller may fill the orders. */
    public boolean settle(
        final Instrument instrument, final Kind kind, final int buy, final int sell, final long price,
        final long quantity) {
        trade.describe(kind, instrument.id(), instrument.lastTradeId() + 1, price, quantity, Side.BUY);
        describeSide(instrument, buy, false, 0);
        describeSide(instrument, sell, false, 0);
        return settle(instrument);
    }

    /** Settles the current trade. Its events are held until {@link #publish}. */
    boolean settle(final Instrument instrument) {
        transaction.begin();
        if (!post(instrument)) {
            transaction.rollBack();
            return false;
        }
        transaction.commit();
        movePositions();
        return true;
    }

    /** Charges the fees of the current trade and calls the extension, within the caller's transaction. */
    boolean post(final Instrument instrument) {
        if (balances.observer() != null) {
            balances.observer().beginFee(instrument.id(), trade.tradeId());
            balances.observer().extensionTrade(trade.tradeId());
        }
        charge(instrument, Side.BUY);
        charge(instrument, Side.SELL);
        balances.endCause();
        if (balances.hasOverflowed() || !fits(Side.BUY, trade.quantity()) || !fits(Side.SELL, -trade.quantity())) {
            calls.hosts().of(instrument).fail(new ArithmeticException(
                "trade " + trade.tradeId() + " of instrument " + instrument.id() + " overflows a position or a fee"));
        }
        final boolean isSettled = calls.onTrade(instrument, trade);
        if (balances.observer() != null) {
            balances.observer().extensionTrade(0);
        }
        return isSettled;
    }

    private void charge(final Instrument instrument, final Side side) {
        balances.add(trade.account(side), instrument.rules().quoteAsset(), -trade.fee(side));
        balances.add(Balances.FEE_ACCOUNT, instrument.rules().quoteAsset(), trade.fee(side));
    }

    private boolean fits(final Side side, final long change) {
        return WideSums.fits(positions.quantity(trade.account(side), trade.instrument()), change);
    }

    /** A self-trade must not take its position through 0. */
    private void movePositions() {
        final long moved = trade.account(Side.BUY) == trade.account(Side.SELL) ? 0 : trade.quantity();
        move(positions.of(trade.account(Side.BUY), trade.instrument()), moved);
        move(positions.of(trade.account(Side.SELL), trade.instrument()), -moved);
    }

    private void move(final Position position, final long change) {
        TiedOrders.movePosition(state, position, position.quantity() + change);
    }

    /** Notes the fee that one side of the settled trade has paid, with the trade and with its order. */
    void noteFee(final Instrument instrument, final int row, final int order, final boolean made) {
        trades.charge(row, slab.side(order) - BUY, trade.fee(slab.side(order) == BUY ? Side.BUY : Side.SELL),
            made && waivesRebate(order) ? 0 : OrderFees.rate(rates(order), made));
        fees.add(order, made, value(instrument));
    }

    /** Publishes the extension's events about the last trade or correction, if there are any. */
    public void publish() {
        transaction.events().flush();
    }

    /** Reverses a trade and, unless it is busted, repeats it at another price. The fees change by the given amounts. */
    Reason correct(
        final Instrument instrument, final int row, final long price, final long buyerChange, final long sellerChange) {
        final boolean isBust = price == Settlement.NO_PRICE;
        if (!isBust && price < 1) {
            return Reason.PRICE_BELOW_MINIMUM;
        }
        transaction.begin();
        trade.party(0, account(row, 1), -trades.fee(row, 1), 0);
        trade.party(1, account(row, 0), -trades.fee(row, 0), 0);
        Reason reason = repost(instrument, Kind.BUST, row, trades.get(row, RecentTrades.PRICE));
        if (reason == Reason.NONE && !isBust) {
            trade.party(0, account(row, 0), trades.fee(row, 0) + buyerChange, 0);
            trade.party(1, account(row, 1), trades.fee(row, 1) + sellerChange, 0);
            reason = repost(instrument, Kind.CORRECTION, row, price);
        }
        if (reason != Reason.NONE) {
            transaction.rollBack();
            return reason;
        }
        transaction.commit();
        if (isBust) {
            movePositions();
        }
        return Reason.NONE;
    }

    private Reason repost(final Instrument instrument, final Kind kind, final int row, final long price) {
        trade.describe(
            kind, instrument.id(), trades.tradeId(row), price, trades.get(row, RecentTrades.QUANTITY), Side.BUY);
        final Reason reason = calls.checkCorrection(instrument, trade);
        return reason != Reason.NONE || post(instrument) ? reason : Reason.EXTENSION_FAILED;
    }

    private int account(final int row, final int side) {
        return state.accounts().idOf((int) trades.get(row, RecentTrades.BUYER + side));
    }

    Transaction transaction() {
        return transaction;
    }
}
