package io.everbook.engine.admin;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.AccountPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Throttle;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.protocol.ChangeAccountDecoder;
import io.everbook.protocol.ChangeSessionDecoder;
import io.everbook.protocol.CloseAccountDecoder;
import io.everbook.protocol.DefineAccountDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;

/**
 * Defines and closes accounts, operates their kill switch (KIL-1), and changes session settings. Each handler publishes
 * the response to an accepted command, or returns a reject reason and changes nothing.
 */
public final class AccountCommands {
    private final EngineState state;
    private final ExtensionCalls extensions;
    private final BulkCancellations bulkCancels;
    private final DirectoryCommands directory;
    private final AccountPublisher publisher;
    private final AccessPublisher responses;
    private final DefineAccountDecoder define = new DefineAccountDecoder();
    private final ChangeAccountDecoder change = new ChangeAccountDecoder();
    private final CloseAccountDecoder close = new CloseAccountDecoder();
    private final ChangeSessionDecoder session = new ChangeSessionDecoder();

    public AccountCommands(
        final EngineState state,
        final BulkCancellations bulkCancels,
        final DirectoryCommands directory,
        final AccountPublisher publisher,
        final AccessPublisher responses,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.bulkCancels = bulkCancels;
        this.directory = directory;
        this.publisher = publisher;
        this.responses = responses;
    }

    /** Defines an account under an id above 0, for a participant that is there. */
    public Reason define(final IncomingCommand command) {
        define.wrap(command.buffer(), command.bodyOffset(), DefineAccountDecoder.BLOCK_LENGTH, command.version());
        final Reason reason = definitionFault();
        if (reason == Reason.NONE) {
            state.accounts().add(define.account(), define.participant(), define.tradeGroup());
            publisher.defined(command, define);
        }
        return reason;
    }

    private Reason definitionFault() {
        if (define.account() <= 0 || define.tradeGroup() < 0) {
            return Reason.INVALID_FIELD;
        }
        if (!state.participants().contains(define.participant())) {
            return Reason.UNKNOWN_PARTICIPANT;
        }
        if (state.accounts().keyOf(define.account()) != Accounts.NONE) {
            return Reason.ALREADY_DEFINED;
        }
        return state.accounts().isFull() ? Reason.TOO_MANY : Reason.NONE;
    }

    /** Closes an empty account and frees its rows (ACC-1). */
    public Reason close(final IncomingCommand command) {
        close.wrap(command.buffer(), command.bodyOffset(), CloseAccountDecoder.BLOCK_LENGTH, command.version());
        final int id = close.account();
        final int key = state.accounts().keyOf(id);
        if (key == Accounts.NONE) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        if (state.orders().firstOfAccount(key) != OrderSlab.NONE || state.sessions().isDefaultAccount(key)) {
            return Reason.ACCOUNT_IN_USE;
        }
        if (state.ledger().holdsAny(id)) {
            return Reason.ACCOUNT_NOT_EMPTY;
        }
        final Reason reason = extensions.onAccountClose(id);
        if (reason != Reason.NONE) {
            return reason;
        }
        state.ledger().removeAccount(id);
        if (state.open() != null) {
            state.open().removeAccount(id);
        }
        state.settings().clear(key);
        state.accounts().close(key, state.ledger().trades().count());
        responses.accepted(command);
        directory.freeName(command, NameKind.ACCOUNT, id);
        return Reason.NONE;
    }

    /** Disables an account and cancels its orders, or enables it again (KIL-1). */
    public Reason change(final IncomingCommand command) {
        change.wrap(command.buffer(), command.bodyOffset(), ChangeAccountDecoder.BLOCK_LENGTH, command.version());
        if (change.enabled() > 1) {
            return Reason.INVALID_FIELD;
        }
        final int account = state.accounts().keyOf(change.account());
        if (change.enabled() == 1) {
            state.accounts().switchOn(account);
            publisher.changed(command, change, 0, 0);
        } else {
            state.accounts().switchOff(account, isExchange(command));
            cancelOrders(command, account);
        }
        return Reason.NONE;
    }

    private void cancelOrders(final IncomingCommand command, final int account) {
        bulkCancels.sweepAccount(account, EndReason.KILL_SWITCH);
        final int cancelled = bulkCancels.notifyOwners();
        publisher.changed(command, change, cancelled, bulkCancels.unnotified());
    }

    /** Sets a session's account, self-trade mode, disconnect policy and throttle, all at once. */
    public Reason changeSession(final IncomingCommand command) {
        session.wrap(command.buffer(), command.bodyOffset(), ChangeSessionDecoder.BLOCK_LENGTH, command.version());
        final Session target = state.sessions().find(session.targetSession());
        final int account = state.accounts().keyOf(session.account());
        if (session.account() != 0 && !state.accounts().belongsTo(account, target.participant())) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        if (!areTimesValid()) {
            return Reason.INVALID_FIELD;
        }
        target.account(account);
        target.selfTradePrevention(session.selfTradePreventionRaw());
        target.onDisconnect(session.disconnectPolicy(), session.graceNs());
        changeThrottle(command, target);
        publisher.changed(command, session, target.throttle());
        return Reason.NONE;
    }

    private boolean areTimesValid() {
        final int limit = session.throttleLimit();
        return session.graceNs() >= 0
            && limit >= 0 && limit <= Throttle.MAX_LIMIT
            && session.throttleWindowNs() >= (limit == 0 ? 0 : 1);
    }

    private void changeThrottle(final IncomingCommand command, final Session target) {
        if (isExchange(command)) {
            target.exchangesThrottle(session.throttleLimit(), session.throttleWindowNs());
        } else {
            target.throttle(session.throttleLimit(), session.throttleWindowNs());
        }
    }

    /** Whether a firm's RISK cannot undo what the command sets. */
    private boolean isExchange(final IncomingCommand command) {
        return state.has(Feature.STRICT_RIGHTS) && command.session().hasAnyOf(Role.SYSTEM);
    }
}
