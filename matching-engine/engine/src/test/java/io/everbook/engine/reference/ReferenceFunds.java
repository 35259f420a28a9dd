package io.everbook.engine.reference;

import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

import java.util.List;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * The rules about accounts that deposits, withdrawals and transfers share (DEP-3, WDR-1).
 */
final class ReferenceFunds {
    static final int FEES = 0;
    static final int SUSPENSE = -1;

    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceFunds(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    int orSuspense(final int account) {
        return state.accounts.containsKey(account) ? account : SUSPENSE;
    }

    Reason reachReason(final int account) {
        final ReferenceSession sender = state.deciding;
        return first(
            () -> when(!state.accounts.containsKey(account), Reason.UNKNOWN_ACCOUNT),
            () -> when(!sender.hasAny(ReferenceSession.SYSTEM) && sender.participant != state.operator().participant
                && sender.participant != state.accounts.get(account).participant, Reason.NOT_AUTHORISED));
    }

    Reason debitReason(final int account) {
        return first(
            () -> when(!state.accounts.get(account).enabled, Reason.ACCOUNT_DISABLED),
            () -> when(parts.money.overdrawnAssets(account).findAny().isPresent(), Reason.ACCOUNT_OVERDRAWN));
    }

    void book(
        final BalanceChange change, final ReferenceCause cause, final int account, final int asset, final long amount) {
        parts.money.add(account, asset, amount);
        parts.balances.report(change, cause, account, asset, amount);
    }

    void afterForcedDebit(final int account, final int asset) {
        if (account == SUSPENSE || parts.money.available(account, asset) >= 0) {
            return;
        }
        final List<ReferenceOrder> orders = state.sessions.values().stream()
            .flatMap(session -> session.orders.stream()).filter(order -> order.account == account).toList();
        state.meets("DEP-3 orders", !orders.isEmpty());
        if (state.meets("DEP-3 debt", parts.money.balance(account, asset) < parts.money.held(account, asset))) {
            state.accounts.get(account).enabled = false;
            state.accounts.get(account).offByExchange = true;
        }
        parts.endings.cancelAll(orders, EndReason.KILL_SWITCH);
        parts.endings.tell();
    }
}
