package io.everbook.engine.trade;

import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.policy.Exposure;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.risk.Position;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.risk.RecentTrades;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.WideSums;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import static io.everbook.engine.risk.BalanceTable.isSmall;

/**
 * Moves the balances and positions of trades in the bust window. From logic version 7 on, the postings of a trade or a
 * correction are made completely or not at all (AST-3). Side 0 is the buyer and side 1 the seller.
 */
final class Settlement {
    /** The price of a trade that is busted, or that has not been posted. */
    static final long NO_PRICE = RiskOrder.NO_PRICE;
    private static final int SIDES = 2;
    private static final int FEE_ACCOUNT = 0;

    private final EngineState state;
    private final RiskPolicy policy;
    private final BalanceTable balances;
    private final Positions positions;
    private final RecentTrades trades;
    private final PolicyFaults faults;
    private final Exposure exposure;
    private final boolean corrects;
    private Instrument instrument;
    private int row;
    private int firstSide;
    private long fromPrice;
    private long toPrice;

    Settlement(final EngineState state, final boolean corrects) {
        this.state = state;
        this.corrects = corrects;
        policy = state.ledger().policy();
        balances = state.ledger().balances();
        positions = state.ledger().positions();
        trades = state.ledger().trades();
        faults = state.policyFaults();
        exposure = new Exposure(state.fees(), state.open());
    }

    /** Selects the trade that the following calls concern. */
    Settlement of(final Instrument ofInstrument, final int ofRow) {
        instrument = ofInstrument;
        row = ofRow;
        return this;
    }

    /** Whether the exact value of a trade is known to fit a balance. */
    static boolean isCountable(final Instrument instrument, final long price, final long quantity) {
        return price == NO_PRICE || instrument.notionalFault(price, quantity) == Reason.NONE
            && Math.abs(instrument.terms().quote().units(price, quantity)) != Long.MAX_VALUE;
    }

    /** Reverses the trade at one price, posts it at another and charges the fees. Changes nothing if that fails. */
    Reason post(final int first, final long from, final long to, final long buyerFee, final long sellerFee) {
        if (policy == null) {
            return Reason.NONE;
        }
        final long bought = (to == NO_PRICE ? 0 : quantity()) - (from == NO_PRICE ? 0 : quantity());
        final long moved = positions == null || account(0) == account(1) ? 0 : bought;
        if (!isCountable(instrument, from, quantity()) || !isCountable(instrument, to, quantity())
            || moved != 0 && !(positionFits(0, moved) && positionFits(1, -moved))) {
            return Reason.AMOUNT_OVERFLOW;
        }
        firstSide = first;
        fromPrice = from;
        toPrice = to;
        final Reason reason = postBalances(buyerFee, sellerFee, Long.signum(bought) * trades.baseFee(row));
        if (reason == Reason.NONE && bought != 0) {
            hold(0, moved);
            hold(1, moved);
        }
        return reason;
    }

    /**
     * Posts a new spot trade straight to the rows of its balances. It needs no undo log, because it first checks that
     * nothing can overflow. Returns false, with nothing changed, if the trade needs {@link #post}.
     */
    boolean postAtOnce(
        final int buy, final int sell, final long price, final long quantity, final long buyerFee,
        final long sellerFee) {
        if (!(policy instanceof SpotRisk) || balances.isObserved() || trades.baseFee(row) != 0) {
            return false;
        }
        final long base = instrument.terms().base().units(1, quantity);
        final long quote = -instrument.terms().quote().units(price, quantity);
        final InstrumentRules rules = instrument.rules();
        final long buyer = state.slab().row(buy);
        final long seller = state.slab().row(sell);
        final int buyerBase = balanceRow(buyer, rules.baseAsset());
        final int buyerQuote = balanceRow(buyer, rules.quoteAsset());
        final int sellerBase = balanceRow(seller, rules.baseAsset());
        final int sellerQuote = balanceRow(seller, rules.quoteAsset());
        final int feeRow = (buyerFee | sellerFee) == 0 ? buyerQuote : balances.row(FEE_ACCOUNT, rules.quoteAsset());
        if (!isSmall(base) || !isSmall(quote) || !isSmall(buyerFee) || !isSmall(sellerFee)
            || !balances.isSmallIn(buyerBase) || !balances.isSmallIn(buyerQuote) || !balances.isSmallIn(feeRow)
            || !balances.isSmallIn(sellerBase) || !balances.isSmallIn(sellerQuote)) {
            return false;
        }
        balances.addIn(buyerBase, base);
        balances.addIn(sellerBase, -base);
        balances.addIn(buyerQuote, quote - buyerFee);
        balances.addIn(sellerQuote, -quote - sellerFee);
        balances.addIn(feeRow, buyerFee + sellerFee);
        return true;
    }

    private int balanceRow(final long order, final int asset) {
        final int known = OrderFunds.balanceRow(order);
        return known != BalanceTable.NO_ROW && OrderFunds.asset(order) == asset
            ? known : balances.row(state.accounts().idOf(OrderRow.account(order)), asset);
    }

    private boolean positionFits(final int side, final long change) {
        return WideSums.fits(positions.quantity(account(side), instrument.id()), change);
    }

    private Reason postBalances(final long buyerFee, final long sellerFee, final long baseFee) {
        balances.watch();
        int done = 0;
        while (done < 2 * SIDES && step(done, quantity())) {
            done++;
        }
        charge(0, buyerFee);
        charge(1, sellerFee);
        charge(0, instrument.rules().baseAsset(), baseFee);
        if (done == 2 * SIDES && !balances.hasOverflowed()) {
            balances.keep();
            return Reason.NONE;
        }
        // A policy may have state of its own, so it sees each completed step reversed, as in a bust.
        for (int step = done - 1; step >= 0; step--) {
            step(step, -quantity());
        }
        balances.takeBack();
        return done == 2 * SIDES ? Reason.AMOUNT_OVERFLOW : Reason.RISK_REFUSED;
    }

    /** Each side has two steps: the reversal and the new posting. Returns false if the policy threw. */
    private boolean step(final int step, final long quantity) {
        final boolean reverses = step % 2 == 0;
        final long price = reverses ? fromPrice : toPrice;
        final int raised = faults.raised();
        if (price != NO_PRICE) {
            settle(firstSide ^ step / 2, price, reverses ? -quantity : quantity);
        }
        return faults.raised() == raised;
    }

    /** Has the policy settle one side, or reverse it if the quantity is negative. */
    void settle(final int side, final long price, final long quantity) {
        exposure.of(account(side), instrument, Side.BUY.value() + side, 0).trades(account(1 - side));
        if (balances.observer() != null) {
            balances.observer().beginTrade(instrument.id(), trades.tradeId(row), corrects);
        }
        policy.settle(exposure, price, quantity);
        balances.endCause();
    }

    void charge(final int side, final long fee) {
        charge(side, instrument.rules().quoteAsset(), fee);
    }

    private void charge(final int side, final int asset, final long fee) {
        if (fee != 0) {
            if (balances.observer() != null) {
                balances.observer().beginFee(instrument.id(), trades.tradeId(row));
            }
            balances.add(account(side), asset, -fee);
            balances.add(FEE_ACCOUNT, asset, fee);
            balances.endCause();
        }
    }

    /** Moves the position of one side, backwards if the quantity is negative. */
    void hold(final int side, final long quantity) {
        if (positions != null) {
            final Position position = positions.of(account(side), instrument.id());
            TiedOrders.movePosition(
                state, position, OrderTerms.sum(position.quantity(), side == 0 ? quantity : -quantity));
        }
    }

    int account(final int side) {
        return state.accounts().idOf((int) trades.get(row, RecentTrades.BUYER + side));
    }

    long quantity() {
        return trades.get(row, RecentTrades.QUANTITY);
    }
}
