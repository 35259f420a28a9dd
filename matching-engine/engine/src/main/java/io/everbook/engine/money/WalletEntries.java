package io.everbook.engine.money;

import io.everbook.api.Balances;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.Channel;
import io.everbook.engine.custody.Column;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.event.CustodyPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.WideSums;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.ClaimWithdrawalDecoder;
import io.everbook.protocol.DepositDecoder;
import io.everbook.protocol.EntryResult;
import io.everbook.protocol.Reason;
import io.everbook.protocol.ReverseDepositDecoder;
import io.everbook.protocol.SettleWithdrawalDecoder;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalTermsDecoder;
import org.agrona.DirectBuffer;

import java.util.function.IntPredicate;

/**
 * Applies the log of a wallet service, each entry once and in order (CHN-2). An entry states a fact of the outside
 * world, so it is booked whatever the state of the exchange is. After a promotion the same entries therefore bring any
 * history up to date (RES-2).
 */
final class WalletEntries {
    /** The entry number is the first field of all four commands. */
    private static final int ENTRY = DepositDecoder.entryEncodingOffset();

    private final EngineState state;
    private final Withdrawals rows;
    private final Bookings bookings;
    private final CustodyPublisher events;
    private final IntPredicate isKnownAsset;
    private final Hasher hasher = new Hasher();
    private final DepositDecoder deposit = new DepositDecoder();
    private final ReverseDepositDecoder reversal = new ReverseDepositDecoder();
    private final ClaimWithdrawalDecoder claim = new ClaimWithdrawalDecoder();
    private final SettleWithdrawalDecoder settlement = new SettleWithdrawalDecoder();

    WalletEntries(
        final EngineState state, final Bookings bookings, final CustodyPublisher events,
        final IntPredicate isKnownAsset) {
        this.state = state;
        this.bookings = bookings;
        this.events = events;
        this.isKnownAsset = isKnownAsset;
        rows = state.ledger().custody().withdrawals();
    }

    Reason apply(final IncomingCommand command) {
        final Channel channel = state.ledger().custody().channel(wrap(command));
        final long entry = command.longAt(ENTRY);
        Reason reason = ChannelCommands.accessFault(command, channel);
        if (reason != Reason.NONE) {
            return reason;
        }
        if (entry < 1 || entry > channel.lastEntry() + 1) {
            events.status(channel);
            return Reason.ENTRY_GAP;
        }
        final boolean isRepeat = entry <= channel.lastEntry();
        if (!isRepeat) {
            reason = applyNext(command, channel);
        } else if (channel.contradicts(entry, digest(command))) {
            reason = Reason.ID_REUSED;
        }
        if (reason == Reason.NONE) {
            events.applied(command, channel, entry, isRepeat);
        }
        return reason;
    }

    /** Wraps the command's decoder, and returns its channel. */
    private int wrap(final IncomingCommand command) {
        final DirectBuffer buffer = command.buffer();
        final int body = command.bodyOffset();
        final int length = command.blockLength();
        final int version = command.version();
        return switch (command.templateId()) {
            case DepositDecoder.TEMPLATE_ID -> deposit.wrap(buffer, body, length, version).channel();
            case ReverseDepositDecoder.TEMPLATE_ID -> reversal.wrap(buffer, body, length, version).channel();
            case ClaimWithdrawalDecoder.TEMPLATE_ID -> claim.wrap(buffer, body, length, version).terms().channel();
            default -> settlement.wrap(buffer, body, length, version).channel();
        };
    }

    private long digest(final IncomingCommand command) {
        return Channel.digest(
            hasher, command.templateId(), command.buffer(), command.bodyOffset(), command.blockLength());
    }

    private Reason applyNext(final IncomingCommand command, final Channel channel) {
        return switch (command.templateId()) {
            case DepositDecoder.TEMPLATE_ID -> deposit(command, channel);
            case ReverseDepositDecoder.TEMPLATE_ID -> reverse(command, channel);
            case ClaimWithdrawalDecoder.TEMPLATE_ID -> claim(command, channel);
            default -> settle(command, channel);
        };
    }

    private Reason deposit(final IncomingCommand command, final Channel channel) {
        final int account = bookings.accountOrSuspense(deposit.account());
        final int asset = deposit.asset();
        final long amount = deposit.amount();
        if (asset <= 0 || amount <= 0) {
            return Reason.INVALID_FIELD;
        }
        // A promotion can lose an asset's definition. A refund would then repeat money that was already withdrawn.
        final boolean takesAsset = isKnownAsset.test(asset) || channel.state() == ChannelState.CLOSED;
        if (takesAsset && state.ledger().assets().admits(asset, amount) && bookings.fits(account, asset, amount)) {
            channel.applied(digest(command), resultFor(account));
            bookings.events().cause(channel.id(), deposit.entry(), channel.id())
                .reference(command, DepositDecoder.referenceEncodingOffset());
            bookings.bookExternal(BalanceChange.DEPOSIT, account, asset, amount);
        } else {
            channel.applied(digest(command), EntryResult.REFUSED);
            refundDeposit();
        }
        return Reason.NONE;
    }

    private static EntryResult resultFor(final int account) {
        return account == Balances.SUSPENSE_ACCOUNT ? EntryResult.SUSPENSE : EntryResult.BOOKED;
    }

    private void refundDeposit() {
        rows.draft(Withdrawals.REFUND, deposit.account(), deposit.channel(), deposit.entry())
            .draftAmount(deposit.asset(), deposit.amount(), deposit.channel())
            .draftDestination(deposit.reference(0), deposit.reference(1), deposit.reference(2), deposit.reference(3));
        final int row = rows.addDraft(WithdrawalState.HELD);
        bookings.commit(row);
        events.withdrawalChanged(row, null);
    }

    private Reason reverse(final IncomingCommand command, final Channel channel) {
        final int account = bookings.accountOrSuspense(reversal.account());
        final int asset = reversal.asset();
        if (asset <= 0 || reversal.amount() <= 0 || reversal.deposit() < 1 || reversal.deposit() >= reversal.entry()) {
            return Reason.INVALID_FIELD;
        }
        final int refund =
            rows.draft(Withdrawals.REFUND, reversal.account(), channel.id(), reversal.deposit()).findDraft();
        if (refund != Withdrawals.NONE && isUnpaidRefund(refund)) {
            if (rows.state(refund) == WithdrawalState.CLAIMED && !canHold(account, refund)) {
                return Reason.AMOUNT_OVERFLOW;
            }
            channel.applied(digest(command), EntryResult.REFUSED);
            stopRefund(refund, account);
        } else if (bookings.fits(account, asset, -reversal.amount())) {
            channel.applied(digest(command), resultFor(account));
            bookings.events().cause(channel.id(), reversal.deposit(), channel.id())
                .reference(command, ReverseDepositDecoder.referenceEncodingOffset());
            bookings.bookExternal(BalanceChange.REVERSAL, account, asset, -reversal.amount());
            bookings.stopIfOverdrawn(account, asset);
        } else {
            return Reason.AMOUNT_OVERFLOW;
        }
        return Reason.NONE;
    }

    /** A claimed refund may still fail, so the money is held, and its settlement decides whether it is debited. */
    private void stopRefund(final int refund, final int account) {
        if (rows.isUnclaimed(refund)) {
            bookings.end(refund, WithdrawalState.CANCELLED);
            events.withdrawalChanged(refund, null);
        } else if (rows.state(refund) == WithdrawalState.CLAIMED) {
            bookings.hold(refund, account);
            bookings.stopIfOverdrawn(account, reversal.asset());
        }
    }

    private boolean canHold(final int payer, final int row) {
        final long reserved = state.ledger().balances().reserved(payer, rows.getInt(row, Column.ASSET));
        return WideSums.fits(reserved, rows.total(row));
    }

    /** Whether the reversed money was never credited, and is not known to have been sent back. */
    private boolean isUnpaidRefund(final int row) {
        return rows.get(row, Column.PAYER) == 0 && rows.state(row) != WithdrawalState.PAID
            && rows.get(row, Column.ASSET) == reversal.asset() && rows.get(row, Column.AMOUNT) == reversal.amount();
    }

    private Reason claim(final IncomingCommand command, final Channel channel) {
        final WithdrawalTermsDecoder terms = claim.terms();
        if (!rows.draft(terms)) {
            return Reason.INVALID_FIELD;
        }
        int row = rows.findDraft();
        if (row == Withdrawals.NONE || !rows.isUnclaimed(row) || !rows.matchesDraft(row)) {
            final int payer = bookings.accountOrSuspense(terms.account());
            if (!canHold(payer, Withdrawals.DRAFT)) {
                return Reason.AMOUNT_OVERFLOW;
            }
            row = bookings.holdDraft(payer);
            bookings.stopIfOverdrawn(payer, terms.asset());
        }
        rows.set(row, Column.CLAIM, claim.entry());
        if (rows.isRestated(row)) {
            state.ledger().custody().limits().count(terms.asset(), terms.amount(), state.timeNs());
        }
        channel.applied(digest(command), rows.isRestated(row) ? EntryResult.RESTATED : EntryResult.BOOKED);
        bookings.move(row, WithdrawalState.CLAIMED);
        events.withdrawalChanged(row, null);
        return Reason.NONE;
    }

    private Reason settle(final IncomingCommand command, final Channel channel) {
        if (settlement.paid() > 1 || settlement.claim() < 1 || settlement.claim() >= settlement.entry()) {
            return Reason.INVALID_FIELD;
        }
        final int row = rows.findClaim(channel.id(), settlement.claim());
        if (row == Withdrawals.NONE) {
            return Reason.UNKNOWN_WITHDRAWAL;
        }
        if (settlement.paid() == 1 && !canDebit(row)) {
            return Reason.AMOUNT_OVERFLOW;
        }
        channel.applied(digest(command), EntryResult.BOOKED);
        bookings.events().cause(row).reference(command, SettleWithdrawalDecoder.referenceEncodingOffset());
        bookings.end(row, settlement.paid() == 1 ? WithdrawalState.PAID : WithdrawalState.FAILED);
        events.withdrawalChanged(row, null);
        return Reason.NONE;
    }

    private boolean canDebit(final int row) {
        final int payer = rows.getInt(row, Column.PAYER);
        final int asset = rows.getInt(row, Column.ASSET);
        return payer == 0 || bookings.fits(payer, asset, -rows.total(row))
            && bookings.fits(Balances.FEE_ACCOUNT, asset, rows.get(row, Column.FEE));
    }
}
