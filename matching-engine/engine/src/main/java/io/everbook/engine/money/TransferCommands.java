package io.everbook.engine.money;

import io.everbook.api.Balances;
import io.everbook.api.extension.Debit;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.event.CustodyPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TransferDecoder;
import io.everbook.protocol.WithdrawalState;

/** Moves available money between two accounts (TRF-1), or books a correction that has an id (TRF-2). */
final class TransferCommands {
    private final EngineState state;
    private final ExtensionCalls extensions;
    private final Withdrawals rows;
    private final Bookings bookings;
    private final CustodyPublisher events;
    private final TransferDecoder transfer = new TransferDecoder();

    TransferCommands(
        final EngineState state,
        final Bookings bookings,
        final CustodyPublisher events,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.bookings = bookings;
        this.events = events;
        rows = state.ledger().custody().withdrawals();
    }

    Reason transfer(final IncomingCommand command) {
        transfer.wrap(command.buffer(), command.bodyOffset(), TransferDecoder.BLOCK_LENGTH, command.version());
        final ClientOrderIdDecoder id = transfer.requestId();
        final int from = transfer.fromAccount();
        final int to = transfer.toAccount();
        Reason reason = accessFault(command, from, to);
        if (reason != Reason.NONE) {
            return reason;
        }
        if (from == to || transfer.asset() <= 0 || transfer.amount() <= 0 || (id.high() | id.low()) == 0) {
            return Reason.INVALID_FIELD;
        }
        final int row = rows.draft(Withdrawals.TRANSFER, from, id.high(), id.low())
            .draftAmount(transfer.asset(), transfer.amount(), to).findDraft();
        if (row == Withdrawals.NONE) {
            reason = book(command, from, to);
        } else if (!rows.matchesDraft(row)) {
            reason = Reason.ID_REUSED;
        }
        if (reason == Reason.NONE) {
            events.transferred(command, id, row != Withdrawals.NONE);
        }
        return reason;
    }

    private Reason accessFault(final IncomingCommand command, final int from, final int to) {
        if (command.session().hasAnyOf(Role.SYSTEM)) {
            return exists(from) && exists(to) ? Reason.NONE : Reason.UNKNOWN_ACCOUNT;
        }
        final Accounts accounts = state.accounts();
        final Reason reason = bookings.accessFault(command, from);
        return reason != Reason.NONE
            || accounts.belongsTo(accounts.keyOf(to), accounts.participant(accounts.keyOf(from)))
            ? reason : Reason.UNKNOWN_ACCOUNT;
    }

    private boolean exists(final int account) {
        return account == Balances.FEE_ACCOUNT || account == Balances.CORRECTIONS_ACCOUNT
            || bookings.accountOrSuspense(account) == account || state.extensions().isFund(account);
    }

    private Reason book(final IncomingCommand command, final int from, final int to) {
        final Reason reason = command.session().hasAnyOf(Role.SYSTEM) ? Reason.NONE : bookings.standingFault(from);
        if (reason != Reason.NONE) {
            return reason;
        }
        final boolean isNewMoney = from == Balances.CORRECTIONS_ACCOUNT;
        if (!isNewMoney && state.ledger().balances().available(from, transfer.asset()) < transfer.amount()) {
            return Reason.INSUFFICIENT_BALANCE;
        }
        if (!bookings.fits(to, transfer.asset(), transfer.amount())
            || !extensions.mayCredit(to, transfer.asset(), transfer.amount())
            || isNewMoney && !state.ledger().assets().admits(transfer.asset(), transfer.amount())) {
            return Reason.AMOUNT_OVERFLOW;
        }
        final Reason veto = isNewMoney ? Reason.NONE : extensions.checkDebit(
            to == Balances.CORRECTIONS_ACCOUNT ? Debit.WITHDRAWAL : Debit.TRANSFER, from, transfer.asset(),
            transfer.amount());
        if (veto != Reason.NONE) {
            return veto;
        }
        rows.addDraft(WithdrawalState.PAID);
        bookSide(from, to, -transfer.amount());
        bookSide(to, from, transfer.amount());
        return Reason.NONE;
    }

    private void bookSide(final int account, final int other, final long amount) {
        if (account == Balances.CORRECTIONS_ACCOUNT) {
            state.ledger().assets().add(transfer.asset(), -amount);
            return;
        }
        bookings.events().cause(transfer.requestId().high(), transfer.requestId().low(), other);
        bookings.book(other == Balances.CORRECTIONS_ACCOUNT ? BalanceChange.CORRECTION : BalanceChange.TRANSFER,
            account, transfer.asset(), amount);
    }
}
