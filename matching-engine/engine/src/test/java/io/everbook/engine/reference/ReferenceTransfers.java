package io.everbook.engine.reference;

import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.Reason;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Transfers between accounts (TRF-1).
 */
final class ReferenceTransfers {
    static final int CORRECTIONS = -2;

    private final ReferenceParts parts;
    private final ReferenceState state;
    /** The latest transfers by debited account and request id, oldest first. */
    private final Map<List<Object>, Move> booked = new LinkedHashMap<>();

    ReferenceTransfers(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    Outcome transfer(final CommandBytes c) {
        final Move move = new Move(c.clientId(48), c.i64(64), c.i32(72), c.i32(76), c.i32(80));
        final Move known = booked.get(move.key());
        final Reason reason = first(
            () -> accountsReason(move),
            () -> when(move.id.isNone() || move.amount <= 0 || move.asset <= 0 || move.from == move.to,
                Reason.INVALID_FIELD),
            () -> known == null ? moneyReason(move) : when(!known.equals(move), Reason.ID_REUSED));
        return Outcome.unless(reason, () -> {
            if (!state.meets("TRF-1 repeat", known != null)) {
                book(move);
            }
            state.answer("TransferBooked").with("requestId", move.id).with("repeated", known != null);
        });
    }

    private Reason accountsReason(final Move move) {
        if (state.deciding.hasAny(ReferenceSession.SYSTEM)) {
            return when(Stream.of(move.from, move.to).filter(id -> id != CORRECTIONS)
                .anyMatch(id -> id != ReferenceFunds.FEES
                && id != ReferenceFunds.SUSPENSE && !state.accounts.containsKey(id)), Reason.UNKNOWN_ACCOUNT);
        }
        final ReferenceAccount to = state.accounts.get(move.to);
        return first(
            () -> parts.funds.reachReason(move.from),
            () -> when(to == null || to.participant != state.accounts.get(move.from).participant,
                Reason.UNKNOWN_ACCOUNT));
    }

    private Reason moneyReason(final Move move) {
        return first(
            () -> state.deciding.hasAny(ReferenceSession.SYSTEM) ? Reason.NONE : parts.funds.debitReason(move.from),
            () -> when(move.from == CORRECTIONS && !parts.money.admits(move.to, move.asset, move.amount),
                Reason.AMOUNT_OVERFLOW),
            () -> when(move.from != CORRECTIONS && parts.money.available(move.from, move.asset) < move.amount,
                Reason.INSUFFICIENT_BALANCE),
            () -> when(!parts.money.fits(move.to, move.asset, move.amount), Reason.AMOUNT_OVERFLOW));
    }

    private void book(final Move move) {
        parts.withdrawals.lastId++;
        booked.put(move.key(), move);
        if (booked.size() > ReferenceWithdrawals.REMEMBERED) {
            booked.remove(booked.keySet().iterator().next());
        }
        if (move.from == CORRECTIONS || move.to == CORRECTIONS) {
            final boolean isCredit = move.from == CORRECTIONS;
            parts.funds.book(BalanceChange.CORRECTION, new ReferenceCause(move.id, CORRECTIONS),
                isCredit ? move.to : move.from, move.asset, isCredit ? move.amount : -move.amount);
            return;
        }
        parts.funds.book(
            BalanceChange.TRANSFER, new ReferenceCause(move.id, move.to), move.from, move.asset, -move.amount);
        parts.funds.book(
            BalanceChange.TRANSFER, new ReferenceCause(move.id, move.from), move.to, move.asset, move.amount);
    }

    private record Move(ClientId id, long amount, int from, int to, int asset) {
        List<Object> key() {
            return List.of(from, id);
        }
    }
}
