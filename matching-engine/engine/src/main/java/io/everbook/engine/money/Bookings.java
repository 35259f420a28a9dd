package io.everbook.engine.money;

import io.everbook.api.Balances;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.Column;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.event.BalancePublisher;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.WideSums;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalState;

/**
 * Changes balances outside trading, and publishes each change. Held money is part of the ledger's reserved amount, so
 * orders and risk policies need no knowledge of withdrawals. Callers have checked that nothing overflows.
 */
final class Bookings {
    private final EngineState state;
    private final BalanceTable balances;
    private final Withdrawals rows;
    private final BalancePublisher events;
    private final BulkCancellations cancellations;

    Bookings(final EngineState state, final BalancePublisher events, final BulkCancellations cancellations) {
        this.state = state;
        this.events = events;
        this.cancellations = cancellations;
        balances = state.ledger().balances();
        rows = state.ledger().custody().withdrawals();
    }

    /** The publisher, on which callers set the cause before they book. */
    BalancePublisher events() {
        return events;
    }

    /** Checks that an account exists and that the sender may move its money. The operator's sessions reach all. */
    Reason accessFault(final IncomingCommand command, final int account) {
        final int key = state.accounts().keyOf(account);
        if (key == Accounts.NONE) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        final Session sender = command.session();
        return sender.hasAnyOf(Role.SYSTEM) || sender.participant() == Operator.PARTICIPANT
            || state.accounts().belongsTo(key, sender.participant()) ? Reason.NONE : Reason.NOT_AUTHORISED;
    }

    /** Checks that money may leave an existing account. */
    Reason standingFault(final int account) {
        if (!state.accounts().isEnabled(state.accounts().keyOf(account))) {
            return Reason.ACCOUNT_DISABLED;
        }
        return balances.isOverdrawn(account) ? Reason.ACCOUNT_OVERDRAWN : Reason.NONE;
    }

    int accountOrSuspense(final int account) {
        return state.accounts().keyOf(account) == Accounts.NONE ? Balances.SUSPENSE_ACCOUNT : account;
    }

    boolean fits(final int account, final int asset, final long amount) {
        return WideSums.fits(balances.balance(account, asset), amount);
    }

    void book(final BalanceChange change, final int account, final int asset, final long amount) {
        if (amount != 0) {
            events.describe(change, balances.observer());
            balances.add(account, asset, amount);
            balances.endCause();
            events.changed(change, account, asset, amount);
        }
    }

    /** Books money that enters or leaves the exchange through the channel of the present cause. */
    void bookExternal(final BalanceChange change, final int account, final int asset, final long amount) {
        state.ledger().assets().add(asset, amount);
        state.ledger().custody().channel(events.counterparty()).flows().add(asset, amount);
        book(change, account, asset, amount);
    }

    /** Adds the draft as a held withdrawal, and returns its row. */
    int holdDraft(final int payer) {
        final int row = rows.addDraft(WithdrawalState.HELD);
        hold(row, payer);
        scheduleExpiry();
        return row;
    }

    /** Holds an account's money for an open withdrawal that holds none yet. */
    void hold(final int row, final int payer) {
        rows.payer(row, payer);
        balances.reserve(payer, rows.getInt(row, Column.ASSET), rows.total(row));
        events.cause(row).changed(BalanceChange.HOLD, payer, rows.getInt(row, Column.ASSET), -rows.total(row));
    }

    /** Moves a withdrawal to a state in which its money stays where it is. */
    void move(final int row, final WithdrawalState next) {
        rows.move(row, next);
        scheduleExpiry();
    }

    /** Starts a withdrawal's wait for the safe mark. */
    void commit(final int row) {
        rows.set(row, Column.COMMIT_SEQUENCE, state.sequence()).set(row, Column.COMMIT_NS, state.timeNs());
        move(row, WithdrawalState.COMMITTED);
    }

    private void scheduleExpiry() {
        state.timers().set(Timer.WITHDRAWAL.of(0), rows.nextExpiryNs());
    }

    /** Ends a withdrawal, and debits or returns its money. */
    void end(final int row, final WithdrawalState last) {
        final int payer = rows.getInt(row, Column.PAYER);
        final int asset = rows.getInt(row, Column.ASSET);
        move(row, last);
        if (payer == 0) {
            return;
        }
        balances.reserve(payer, asset, -rows.total(row));
        if (last == WithdrawalState.PAID) {
            bookExternal(BalanceChange.WITHDRAWAL, payer, asset, -rows.get(row, Column.AMOUNT));
            book(BalanceChange.WITHDRAWAL_FEE, payer, asset, -rows.get(row, Column.FEE));
            book(BalanceChange.WITHDRAWAL_FEE, Balances.FEE_ACCOUNT, asset, rows.get(row, Column.FEE));
        } else {
            events.changed(BalanceChange.RETURN, payer, asset, rows.total(row));
        }
    }

    /** Cancels an account's orders if they are no longer covered, and disables it if it is in debt even then. */
    void stopIfOverdrawn(final int account, final int asset) {
        final int key = state.accounts().keyOf(account);
        if (key != Accounts.NONE && balances.available(account, asset) < 0) {
            if (balances.balance(account, asset) < rows.held(account, asset)) {
                state.accounts().switchOff(key, true);
            }
            cancellations.sweepAccount(key, EndReason.KILL_SWITCH);
            cancellations.notifyOwners();
        }
    }
}
