package io.everbook.engine.reference;

import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.EntryResult;
import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalState;

import java.util.Optional;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * The four kinds of entry in a wallet service's log (CHN-2, DEP-1 to DEP-3, WDR-5, WDR-6, RES-2).
 */
final class ReferenceWalletLog {
    private static final int REMEMBERED = 4_096;

    private final ReferenceParts parts;
    private final ReferenceState state;
    private final ReferenceMoney money;
    private final ReferenceWithdrawals withdrawals;

    ReferenceWalletLog(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
        this.money = parts.money;
        this.withdrawals = parts.withdrawals;
    }

    /** The fault, the result and the effect are those that the entry has if it is the next. */
    private Outcome apply(
        final CommandBytes c, final int id, final Reason fault, final EntryResult result, final Runnable effect) {
        final ReferenceChannel channel = state.channels.get(id);
        final long number = c.i64(48);
        final Reason reason = first(
            () -> parts.channels.accessReason(channel),
            () -> parts.channels.gapReason(channel, number < 1 || number - 1 > channel.entries.size()),
            () -> number > channel.entries.size() ? fault
                : when(remembered(channel, number).filter(entry -> !entry.isSameAs(c)).isPresent(), Reason.ID_REUSED));
        return Outcome.unless(reason, () -> {
            final boolean repeated = state.meets("CHN-2 repeat", number <= channel.entries.size());
            if (!repeated) {
                channel.entries.add(new ReferenceChannel.Entry(c, result));
                effect.run();
            }
            state.answer("EntryApplied").with("entry", number).with("channel", id).with("repeated", repeated).with(
                "result", remembered(channel, number).map(ReferenceChannel.Entry::result).orElse(EntryResult.NULL_VAL));
        });
    }

    private static Optional<ReferenceChannel.Entry> remembered(final ReferenceChannel channel, final long number) {
        return number > channel.entries.size() - REMEMBERED
            ? Optional.of(channel.entries.get((int) number - 1)) : Optional.empty();
    }

    private static EntryResult bookedTo(final int account) {
        return account == ReferenceFunds.SUSPENSE ? EntryResult.SUSPENSE : EntryResult.BOOKED;
    }

    Outcome deposit(final CommandBytes c) {
        final long amount = c.i64(56);
        final int channel = c.i32(96);
        final int account = parts.funds.orSuspense(c.i32(100));
        final int asset = c.i32(104);
        final ClientId id = new ClientId(channel, c.i64(48));
        final Reason fault = when(asset <= 0 || amount <= 0, Reason.INVALID_FIELD);
        final boolean isClosed =
            state.channels.containsKey(channel) && state.channels.get(channel).state == ChannelState.CLOSED;
        if ((isClosed || parts.assets.isKnown(asset)) && money.admits(account, asset, amount)) {
            return apply(c, channel, fault, bookedTo(account), () -> parts.funds.book(
                BalanceChange.DEPOSIT, new ReferenceCause(id, channel).withReference(c, 64), account, asset, amount));
        }
        return apply(c, channel, fault, EntryResult.REFUSED, () -> {
            state.meets("DEP-2 too large", parts.assets.isKnown(asset));
            withdrawals.commit(withdrawals.open(new WithdrawalTerms(
                id, amount, 0, c.clientId(64), c.clientId(80), c.i32(100), asset, channel, 1), null), null);
        });
    }

    Outcome reverse(final CommandBytes c) {
        final long amount = c.i64(64);
        final int channel = c.i32(104);
        final int account = parts.funds.orSuspense(c.i32(108));
        final int asset = c.i32(112);
        final ClientId id = new ClientId(channel, c.i64(56));
        final Reason malformed = when(asset <= 0 || amount <= 0 || !namesEarlierEntry(c), Reason.INVALID_FIELD);
        final ReferenceWithdrawal refund = withdrawals.find(c.i32(108), id, 1);
        final boolean isUnpaidRefund = refund != null && !refund.holdsMoney() && refund.terms.asset() == asset
            && refund.terms.amount() == amount && refund.state != WithdrawalState.PAID;
        final boolean fits = isUnpaidRefund ? refund.state != WithdrawalState.CLAIMED || canHold(refund.terms)
            : money.fits(account, asset, -amount);
        final Reason fault = first(() -> malformed, () -> when(!fits, Reason.AMOUNT_OVERFLOW));
        if (isUnpaidRefund) {
            return apply(c, channel, fault, EntryResult.REFUSED, () -> stop(refund));
        }
        return apply(c, channel, fault, bookedTo(account), () -> {
            parts.funds.book(
                BalanceChange.REVERSAL, new ReferenceCause(id, channel).withReference(c, 72), account, asset, -amount);
            parts.funds.afterForcedDebit(account, asset);
        });
    }

    private void stop(final ReferenceWithdrawal refund) {
        if (refund.canBeClaimed()) {
            withdrawals.end(refund, WithdrawalState.CANCELLED, refund.cause());
            parts.channels.announce(refund, null);
        } else if (state.meets("DEP-3 claimed refund", refund.state == WithdrawalState.CLAIMED)) {
            holdByForce(refund);
        }
    }

    private boolean canHold(final WithdrawalTerms terms) {
        return terms.total() <= Long.MAX_VALUE - money.reserved(parts.funds.orSuspense(terms.account()), terms.asset());
    }

    private static boolean namesEarlierEntry(final CommandBytes c) {
        return c.i64(56) >= 1 && c.i64(56) < c.i64(48);
    }

    Outcome claim(final CommandBytes c) {
        final WithdrawalTerms terms = WithdrawalTerms.read(c, 56);
        final Optional<ReferenceWithdrawal> known =
            state.withdrawals.stream().filter(w -> w.canBeClaimed() && w.terms.equals(terms)).findFirst();
        final boolean restated = known.isEmpty() || known.get().state == WithdrawalState.HELD;
        final Reason fault = first(
            () -> when(!terms.areValid(), Reason.INVALID_FIELD),
            () -> when(known.isEmpty() && !canHold(terms), Reason.AMOUNT_OVERFLOW));
        return apply(c, terms.channel(), fault, restated ? EntryResult.RESTATED : EntryResult.BOOKED, () -> {
            final ReferenceWithdrawal w = known.orElseGet(() -> holdByForce(withdrawals.open(terms, state.operator())));
            if (restated) {
                state.rulesMet.add(known.isPresent() ? "RES-2 held" : "RES-2 unknown");
                withdrawals.limits.count(terms);
            }
            w.state = WithdrawalState.CLAIMED;
            w.claim = c.i64(48);
            w.restated = restated;
            parts.channels.announce(w, null);
        });
    }

    private ReferenceWithdrawal holdByForce(final ReferenceWithdrawal w) {
        withdrawals.hold(w);
        parts.funds.afterForcedDebit(w.payer, w.terms.asset());
        return w;
    }

    Outcome settle(final CommandBytes c) {
        final boolean paid = c.u8(100) == 1;
        final ReferenceWithdrawal w = state.withdrawals.stream()
            .filter(each -> each.terms.channel() == c.i32(96) && each.claim == c.i64(56)).findFirst().orElse(null);
        final Reason fault = first(
            () -> when(c.u8(100) > 1 || !namesEarlierEntry(c), Reason.INVALID_FIELD),
            () -> when(w == null, Reason.UNKNOWN_WITHDRAWAL),
            () -> when(paid && w.holdsMoney() && !(money.fits(w.payer, w.terms.asset(), -w.terms.total())
                && money.fits(ReferenceFunds.FEES, w.terms.asset(), w.terms.fee())), Reason.AMOUNT_OVERFLOW));
        return apply(c, c.i32(96), fault, EntryResult.BOOKED, () -> {
            withdrawals.end(w, paid ? WithdrawalState.PAID : WithdrawalState.FAILED, w.cause().withReference(c, 64));
            parts.channels.announce(w, null);
        });
    }
}
