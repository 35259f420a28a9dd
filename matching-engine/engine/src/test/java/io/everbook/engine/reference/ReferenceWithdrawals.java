package io.everbook.engine.reference;

import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalState;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.stream.Stream;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Withdrawals from their request to their commit, and what their end does to the money (WDR-1 to WDR-3, WDR-6).
 */
final class ReferenceWithdrawals {
    static final int REMEMBERED = 65_536;

    final ReferenceDailyLimits limits;
    /** Transfers use up ids too. */
    long lastId;
    private final ReferenceParts parts;
    private final ReferenceState state;
    private final Deque<ReferenceWithdrawal> ended = new ArrayDeque<>();

    ReferenceWithdrawals(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
        this.limits = new ReferenceDailyLimits(state);
    }

    /** A restated claim can share an id. The id then means the unclaimed withdrawal, or else the newest. */
    ReferenceWithdrawal find(final int account, final ClientId id, final int refund) {
        return Stream.concat(state.withdrawals.stream(), ended.stream())
            .filter(w -> w.terms.account() == account && w.terms.id().equals(id) && w.terms.refund() == refund)
            .max(Comparator.comparing(ReferenceWithdrawal::canBeClaimed).thenComparing(w -> w.id)).orElse(null);
    }

    Outcome request(final CommandBytes c) {
        final WithdrawalTerms terms = WithdrawalTerms.read(c, 48);
        final ReferenceWithdrawal known = find(terms.account(), terms.id(), 0);
        final Reason reason = first(
            () -> parts.funds.reachReason(terms.account()),
            () -> when(!state.channels.containsKey(terms.channel()), Reason.UNKNOWN_CHANNEL),
            () -> when(!terms.areValid() || terms.refund() != 0, Reason.INVALID_FIELD),
            () -> known == null ? holdReason(terms, c.i64(128)) : when(!known.terms.equals(terms), Reason.ID_REUSED));
        return Outcome.unless(reason, () -> {
            if (state.meets("WDR-1 repeat", known != null)) {
                parts.channels.respond(known);
            } else {
                final ReferenceWithdrawal w = open(terms, state.deciding);
                w.expireTimeNs = c.i64(128);
                hold(w);
                parts.channels.announce(w, state.deciding);
            }
        });
    }

    private Reason holdReason(final WithdrawalTerms terms, final long expireTimeNs) {
        return first(
            () -> when(expireTimeNs != 0 && expireTimeNs <= state.timeNs, Reason.STALE),
            () -> when(channelOf(terms).state == ChannelState.SUSPENDED, Reason.CHANNEL_CLOSED),
            () -> parts.funds.debitReason(terms.account()),
            () -> when(state.withdrawals.size() >= 262_144
                || state.withdrawals.stream().filter(w -> w.payer == terms.account()).count() >= 1_024,
                Reason.TOO_MANY),
            () -> when(parts.money.available(terms.account(), terms.asset()) < terms.total(),
                Reason.INSUFFICIENT_BALANCE));
    }

    private ReferenceChannel channelOf(final WithdrawalTerms terms) {
        return state.channels.get(terms.channel());
    }

    ReferenceWithdrawal open(final WithdrawalTerms terms, final ReferenceSession requester) {
        final ReferenceWithdrawal w = new ReferenceWithdrawal(++lastId, terms);
        w.requester = requester;
        state.withdrawals.add(w);
        return w;
    }

    void hold(final ReferenceWithdrawal w) {
        w.payer = parts.funds.orSuspense(w.terms.account());
        parts.balances.report(BalanceChange.HOLD, w.cause(), w.payer, w.terms.asset(), -w.terms.total());
    }

    Outcome cancel(final CommandBytes c) {
        final ReferenceWithdrawal w = find(c.i32(64), c.clientId(48), 0);
        final boolean byWallet = state.deciding.hasAny(ReferenceSession.CUSTODY);
        final Reason reason = first(
            () -> byWallet ? Reason.NONE : parts.funds.reachReason(c.i32(64)),
            () -> when(w == null || byWallet && channelOf(w.terms).session != state.deciding,
                Reason.UNKNOWN_WITHDRAWAL),
            () -> when(w.state != WithdrawalState.HELD && w.state != WithdrawalState.CANCELLED, Reason.NOT_HELD));
        return Outcome.unless(reason, () -> {
            if (w.state == WithdrawalState.CANCELLED) {
                parts.channels.respond(w);
            } else {
                end(w, WithdrawalState.CANCELLED, w.cause());
                parts.channels.announce(w, state.deciding);
            }
        });
    }

    void expire(final ReferenceWithdrawal w) {
        end(w, WithdrawalState.EXPIRED, w.cause());
        parts.channels.announce(w, null);
    }

    Outcome commit(final CommandBytes c) {
        final WithdrawalTerms terms = WithdrawalTerms.read(c, 48);
        final ReferenceWithdrawal w = find(terms.account(), terms.id(), terms.refund());
        final Reason reason = first(
            () -> parts.channels.accessReason(channelOf(terms)),
            () -> when(w == null || !w.terms.equals(terms), Reason.UNKNOWN_WITHDRAWAL),
            () -> when(w.state != WithdrawalState.HELD, Reason.NOT_HELD),
            () -> when(channelOf(terms).state != ChannelState.OPEN || state.meets("CHN-3 another channel",
                state.channels.values().stream().anyMatch(each -> each.state == ChannelState.CLOSED)),
                Reason.CHANNEL_CLOSED),
            () -> parts.funds.debitReason(terms.account()),
            () -> when(!limits.admit(terms), Reason.WITHDRAWAL_LIMIT));
        return Outcome.unless(reason, () -> {
            limits.count(terms);
            commit(w, state.deciding);
        });
    }

    void commit(final ReferenceWithdrawal w, final ReferenceSession sender) {
        w.state = WithdrawalState.COMMITTED;
        w.commitSequence = state.sequence;
        parts.channels.announce(w, sender);
    }

    void end(final ReferenceWithdrawal w, final WithdrawalState last, final ReferenceCause cause) {
        w.state = last;
        state.withdrawals.remove(w);
        ended.add(w);
        if (ended.size() > REMEMBERED) {
            ended.poll();
        }
        final int asset = w.terms.asset();
        if (w.holdsMoney() && last != WithdrawalState.PAID) {
            parts.balances.report(BalanceChange.RETURN, cause, w.payer, asset, w.terms.total());
        } else if (w.holdsMoney()) {
            parts.funds.book(BalanceChange.WITHDRAWAL, cause, w.payer, asset, -w.terms.amount());
            if (w.terms.fee() > 0) {
                parts.funds.book(BalanceChange.WITHDRAWAL_FEE, cause, w.payer, asset, -w.terms.fee());
                parts.funds.book(BalanceChange.WITHDRAWAL_FEE, cause, ReferenceFunds.FEES, asset, w.terms.fee());
            }
        }
    }
}
