package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.risk.RecentTrades;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.WideSums;
import io.everbook.protocol.Reason;

/**
 * Moves the money of a trade that is busted or given another price (BST-1). The difference in value is charged at the
 * trade's own rates.
 */
public final class Corrections {
    private static final long NO_PRICE = Settlement.NO_PRICE;

    private final EngineState state;
    private final ExtensionClearing extension;
    private final RecentTrades trades;
    private final PolicyFaults faults;
    private final Settlement settlement;

    public Corrections(final EngineState state, final ExtensionClearing extension) {
        this.extension = extension;
        this.state = state;
        trades = state.ledger().trades();
        faults = state.policyFaults();
        settlement = new Settlement(state, true);
    }

    /** {@return NONE, or why nothing was changed; the null price busts the trade} */
    public Reason correct(final Instrument instrument, final int row, final long price) {
        settlement.of(instrument, row);
        if (state.has(Feature.CHECKED_AMOUNTS)) {
            return correctBothSides(instrument, row, price);
        }
        correctSide(instrument, row, 0, price);
        correctSide(instrument, row, 1, price);
        return Reason.NONE;
    }

    private Reason correctBothSides(final Instrument instrument, final int row, final long price) {
        final int raised = faults.raised();
        final long buyerFee = feeChange(instrument, row, 0, price);
        final long sellerFee = feeChange(instrument, row, 1, price);
        if (faults.raised() != raised) {
            return Reason.RISK_REFUSED;
        }
        if (!WideSums.fits(value(instrument, price), -value(instrument, postedPrice(row)))
            || !WideSums.fits(trades.fee(row, 0), buyerFee) || !WideSums.fits(trades.fee(row, 1), sellerFee)) {
            return Reason.AMOUNT_OVERFLOW;
        }
        final Reason reason = instrument.isCleared() ? extension.correct(instrument, row, price, buyerFee, sellerFee)
            : settlement.post(0, postedPrice(row), price, buyerFee, sellerFee);
        if (reason == Reason.NONE) {
            noteFee(row, 0, buyerFee);
            noteFee(row, 1, sellerFee);
            trades.settled(row, true);
        }
        return reason;
    }

    /** Before logic version 7 each side is corrected on its own, and sums wrap. */
    private void correctSide(final Instrument instrument, final int row, final int side, final long price) {
        final int raised = faults.raised();
        final long change = feeChange(instrument, row, side, price);
        if (state.ledger().policy() != null) {
            settlement.settle(side, postedPrice(row), -settlement.quantity());
            settlement.charge(side, change);
            if (price == NO_PRICE) {
                settlement.hold(side, -settlement.quantity());
            } else {
                settlement.settle(side, price, settlement.quantity());
            }
        }
        noteFee(row, side, change);
        if (faults.raised() != raised) {
            faults.halt(instrument.id());
        }
    }

    private long feeChange(final Instrument instrument, final int row, final int side, final long price) {
        if (price == NO_PRICE) {
            return -trades.fee(row, side);
        }
        final int rate = trades.rate(row, side);
        return rate == 0 ? 0 : state.fees().due(settlement.account(side), instrument.id(), rate,
            OrderTerms.sum(value(instrument, price), -value(instrument, postedPrice(row))));
    }

    private void noteFee(final int row, final int side, final long change) {
        if (state.ledger().isKept()) {
            trades.charge(row, side, trades.fee(row, side) + change, trades.rate(row, side));
        }
    }

    private long postedPrice(final int row) {
        return trades.isSettled(row) ? trades.get(row, RecentTrades.PRICE) : NO_PRICE;
    }

    private long value(final Instrument instrument, final long price) {
        return price == NO_PRICE ? 0 : instrument.terms().quote().units(price, settlement.quantity());
    }
}
