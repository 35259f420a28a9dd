package io.everbook.engine.money;

import io.everbook.api.extension.Debit;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.Column;
import io.everbook.engine.custody.Custody;
import io.everbook.engine.custody.DailyLimits;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.CustodyPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.CancelWithdrawalDecoder;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.CommitWithdrawalDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RequestWithdrawalDecoder;
import io.everbook.protocol.SetWithdrawalLimitDecoder;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalTermsDecoder;

/** Handles a withdrawal from its request to its commit, and the daily limits (WDR-1 to WDR-3, WDR-7). */
final class WithdrawalCommands {
    private final EngineState state;
    private final ExtensionCalls extensions;
    private final Custody custody;
    private final Withdrawals rows;
    private final Bookings bookings;
    private final CustodyPublisher events;
    private final AccessPublisher responses;
    private final RequestWithdrawalDecoder request = new RequestWithdrawalDecoder();
    private final CancelWithdrawalDecoder cancel = new CancelWithdrawalDecoder();
    private final CommitWithdrawalDecoder commit = new CommitWithdrawalDecoder();
    private final SetWithdrawalLimitDecoder limit = new SetWithdrawalLimitDecoder();

    WithdrawalCommands(
        final EngineState state,
        final Bookings bookings,
        final CustodyPublisher events,
        final AccessPublisher responses,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.bookings = bookings;
        this.events = events;
        this.responses = responses;
        custody = state.ledger().custody();
        rows = custody.withdrawals();
    }

    Reason request(final IncomingCommand command) {
        request.wrap(command.buffer(), command.bodyOffset(), RequestWithdrawalDecoder.BLOCK_LENGTH, command.version());
        final WithdrawalTermsDecoder terms = request.terms();
        final Reason reason = bookings.accessFault(command, terms.account());
        if (reason != Reason.NONE) {
            return reason;
        }
        if (custody.channel(terms.channel()) == null) {
            return Reason.UNKNOWN_CHANNEL;
        }
        if (!rows.draft(terms) || terms.refund() != 0) {
            return Reason.INVALID_FIELD;
        }
        final int row = rows.findDraft();
        if (row == Withdrawals.NONE) {
            return hold(command, terms);
        }
        return rows.matchesDraft(row) ? respond(command, row) : Reason.ID_REUSED;
    }

    private Reason hold(final IncomingCommand command, final WithdrawalTermsDecoder terms) {
        if (request.expireTimeNs() != 0 && request.expireTimeNs() <= state.timeNs()) {
            return Reason.STALE;
        }
        if (custody.channel(terms.channel()).state() == ChannelState.SUSPENDED) {
            return Reason.CHANNEL_CLOSED;
        }
        final Reason reason = bookings.standingFault(terms.account());
        if (reason != Reason.NONE) {
            return reason;
        }
        if (rows.isFull(terms.account())) {
            return Reason.TOO_MANY;
        }
        if (state.ledger().balances().available(terms.account(), terms.asset()) < rows.total(Withdrawals.DRAFT)) {
            return Reason.INSUFFICIENT_BALANCE;
        }
        final Reason veto =
            extensions.checkDebit(Debit.WITHDRAWAL, terms.account(), terms.asset(), rows.total(Withdrawals.DRAFT));
        if (veto != Reason.NONE) {
            return veto;
        }
        rows.set(Withdrawals.DRAFT, Column.SESSION, command.sessionId())
            .set(Withdrawals.DRAFT, Column.EXPIRE_NS, request.expireTimeNs());
        return changed(command, bookings.holdDraft(terms.account()));
    }

    Reason cancel(final IncomingCommand command) {
        cancel.wrap(command.buffer(), command.bodyOffset(), CancelWithdrawalDecoder.BLOCK_LENGTH, command.version());
        final Reason reason =
            command.session().hasAnyOf(Role.CUSTODY) ? Reason.NONE : bookings.accessFault(command, cancel.account());
        if (reason != Reason.NONE) {
            return reason;
        }
        final ClientOrderIdDecoder id = cancel.requestId();
        final int row = rows.draft(Withdrawals.WITHDRAWAL, cancel.account(), id.high(), id.low()).findDraft();
        if (row == Withdrawals.NONE
            || ChannelCommands.accessFault(command, custody.channel(rows.getInt(row, Column.CHANNEL))) != Reason.NONE) {
            return Reason.UNKNOWN_WITHDRAWAL;
        }
        if (rows.state(row) != WithdrawalState.HELD) {
            return rows.state(row) == WithdrawalState.CANCELLED ? respond(command, row) : Reason.NOT_HELD;
        }
        bookings.events().cause(row);
        bookings.end(row, WithdrawalState.CANCELLED);
        return changed(command, row);
    }

    void expireNext() {
        final int row = rows.nextToExpire();
        bookings.events().cause(row);
        bookings.end(row, WithdrawalState.EXPIRED);
        events.withdrawalChanged(row, null);
    }

    /** The command repeats all terms, so that an approval cannot reach a different request with the same id. */
    Reason commit(final IncomingCommand command) {
        commit.wrap(command.buffer(), command.bodyOffset(), CommitWithdrawalDecoder.BLOCK_LENGTH, command.version());
        final WithdrawalTermsDecoder terms = commit.terms();
        final int row = rows.draft(terms) ? rows.findDraft() : Withdrawals.NONE;
        Reason reason = ChannelCommands.accessFault(command, custody.channel(terms.channel()));
        if (reason == Reason.NONE) {
            reason = commitFault(row, terms);
        }
        if (reason == Reason.NONE) {
            reason = extensions.checkDebit(Debit.COMMIT, terms.account(), terms.asset(), rows.total(row));
        }
        if (reason != Reason.NONE) {
            return reason;
        }
        custody.limits().count(terms.asset(), terms.amount(), state.timeNs());
        bookings.commit(row);
        return changed(command, row);
    }

    private Reason commitFault(final int row, final WithdrawalTermsDecoder terms) {
        if (row == Withdrawals.NONE || !rows.matchesDraft(row)) {
            return Reason.UNKNOWN_WITHDRAWAL;
        }
        if (rows.state(row) != WithdrawalState.HELD) {
            return Reason.NOT_HELD;
        }
        if (custody.channel(terms.channel()).state() != ChannelState.OPEN || custody.closedChannels() > 0) {
            return Reason.CHANNEL_CLOSED;
        }
        final Reason reason = bookings.standingFault(terms.account());
        return reason != Reason.NONE || custody.limits().admits(terms.asset(), terms.amount(), state.timeNs())
            ? reason : Reason.WITHDRAWAL_LIMIT;
    }

    Reason setLimit(final IncomingCommand command) {
        limit.wrap(command.buffer(), command.bodyOffset(), SetWithdrawalLimitDecoder.BLOCK_LENGTH, command.version());
        if (limit.asset() <= 0 || limit.dailyLimit() < DailyLimits.UNLIMITED) {
            return Reason.INVALID_FIELD;
        }
        custody.limits().limit(limit.asset(), limit.dailyLimit());
        responses.accepted(command);
        return Reason.NONE;
    }

    private Reason changed(final IncomingCommand command, final int row) {
        events.withdrawalChanged(row, command.session());
        return respond(command, row);
    }

    private Reason respond(final IncomingCommand command, final int row) {
        events.withdrawalResponse(row, command);
        return Reason.NONE;
    }
}
