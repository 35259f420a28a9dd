package io.everbook.engine.admin;

import io.everbook.api.extension.Debit;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.BalancePublisher;
import io.everbook.engine.event.LedgerPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.risk.Ledger;
import io.everbook.engine.risk.RecentTrades;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.WideSums;
import io.everbook.engine.trade.Corrections;
import io.everbook.engine.trade.ExtensionClearing;
import io.everbook.engine.trade.ReduceOnlyOrders;
import io.everbook.protocol.AdjustBalanceDecoder;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.BustTradeDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetFeesDecoder;
import io.everbook.protocol.Side;

/**
 * Handles balance corrections (TRF-2), fee rates (FEE-1), and trade busts and corrections (BST-1). Each handler
 * publishes the response to an accepted command, or returns a reject reason and changes nothing.
 */
public final class LedgerCommands {
    private static final long NO_PRICE = BustTradeDecoder.priceNullValue();

    private final EngineState state;
    private final ExtensionClearing clearing;
    private final ExtensionCalls extensions;
    private final Ledger ledger;
    private final Corrections corrections;
    private final ReduceOnlyOrders reductions;
    private final LedgerPublisher publisher;
    private final BalancePublisher changes;
    private final AdjustBalanceDecoder adjust = new AdjustBalanceDecoder();
    private final SetFeesDecoder fees = new SetFeesDecoder();
    private final BustTradeDecoder bust = new BustTradeDecoder();

    public LedgerCommands(
        final EngineState state,
        final ReduceOnlyOrders reductions,
        final LedgerPublisher publisher,
        final BalancePublisher changes,
        final ExtensionCalls extensions,
        final ExtensionClearing clearing) {
        this.clearing = clearing;
        this.extensions = extensions;
        this.changes = changes;
        this.state = state;
        this.ledger = state.ledger();
        this.corrections = new Corrections(state, clearing);
        this.reductions = reductions;
        this.publisher = publisher;
    }

    /** Deposits an amount above 0, or withdraws one below 0 as far as it is available. */
    public Reason adjustBalance(final IncomingCommand command) {
        adjust.wrap(command.buffer(), command.bodyOffset(), AdjustBalanceDecoder.BLOCK_LENGTH, command.version());
        final int asset = adjust.asset();
        final long amount = adjust.amount();
        if (asset <= 0 || amount == 0) {
            return Reason.INVALID_FIELD;
        }
        if (state.has(Feature.CHECKED_AMOUNTS) && amount > 0 && !(ledger.assets().admits(asset, amount)
            && WideSums.fits(ledger.balances().balance(adjust.account(), asset), amount))) {
            return Reason.AMOUNT_OVERFLOW;
        }
        if (!isThere(adjust.account(), asset, amount)) {
            return Reason.INSUFFICIENT_BALANCE;
        }
        final Reason veto =
            amount < 0 ? extensions.checkDebit(Debit.WITHDRAWAL, adjust.account(), asset, -amount) : Reason.NONE;
        if (veto != Reason.NONE) {
            return veto;
        }
        changes.cause(0, 0, 0).describe(BalanceChange.CORRECTION, ledger.balances().observer());
        ledger.balances().add(adjust.account(), asset, amount);
        ledger.balances().endCause();
        if (state.has(Feature.ASSETS)) {
            ledger.assets().add(asset, amount);
        }
        if (state.has(Feature.BALANCE_EVENTS)) {
            changes.changed(BalanceChange.CORRECTION, adjust.account(), asset, amount);
        }
        publisher.adjusted(command, adjust.account(), asset);
        return Reason.NONE;
    }

    /** Whether a withdrawal is covered, or a deposit fits without overflow. */
    private boolean isThere(final int account, final int asset, final long amount) {
        final long balance = ledger.balances().balance(account, asset);
        return amount < 0
            ? ledger.balances().available(account, asset) >= 0
                && amount + ledger.balances().available(account, asset) >= 0
            : balance < 0 || balance + amount >= 0;
    }

    /** Sets maker's and taker's rate of an account in an instrument; 0 stands for all. */
    public Reason setFees(final IncomingCommand command) {
        fees.wrap(command.buffer(), command.bodyOffset(), SetFeesDecoder.BLOCK_LENGTH, command.version());
        if (command.instrument() != 0 && state.instruments().find(command.instrument()) == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (!FeeRates.isValid(fees.makerRate(), fees.takerRate())) {
            return Reason.INVALID_FIELD;
        }
        ledger.charge(fees.account(), command.instrument(), fees.makerRate(), fees.takerRate());
        publisher.feesSet(command, fees);
        return Reason.NONE;
    }

    /** Busts a trade in the bust window, or corrects its price. */
    public Reason bustTrade(final IncomingCommand command) {
        bust.wrap(command.buffer(), command.bodyOffset(), BustTradeDecoder.BLOCK_LENGTH, command.version());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final int row = ledger.trades().find(instrument.slot(), bust.tradeId());
        if (row == RecentTrades.NONE) {
            return Reason.UNKNOWN_TRADE;
        }
        if (isClosed(row, RecentTrades.BUYER) || isClosed(row, RecentTrades.BUYER + 1)) {
            return Reason.ACCOUNT_CLOSED;
        }
        final boolean busted = bust.price() == NO_PRICE;
        Reason reason = busted
            ? Reason.NONE
            : instrument.notionalFault(bust.price(), ledger.trades().get(row, RecentTrades.QUANTITY));
        if (reason == Reason.NONE) {
            reason = corrections.correct(instrument, row, bust.price());
        }
        if (reason == Reason.NONE) {
            publisher.busted(instrument, bust.tradeId(), row, Side.BUY, bust.price());
            publisher.busted(instrument, bust.tradeId(), row, Side.SELL, bust.price());
            publisher.bustedInResponse(command, instrument, bust.tradeId(), row, bust.price());
            clearing.publish();
            if (busted) {
                ledger.trades().bust(row);
            } else {
                ledger.trades().set(row, RecentTrades.PRICE, bust.price());
            }
            reductions.trim();
        }
        return reason;
    }

    /** The key of a closed account may belong to another account by now. */
    private boolean isClosed(final int row, final int party) {
        return state.accounts().isClosedSince((int) ledger.trades().get(row, party), ledger.trades().number(row));
    }
}
