package io.everbook.testkit.verify.simulation;

import io.everbook.api.Withdrawal;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CancelWithdrawalDecoder;
import io.everbook.protocol.CommitWithdrawalDecoder;
import io.everbook.protocol.DepositDecoder;
import io.everbook.protocol.EntryResult;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.ReverseDepositDecoder;
import io.everbook.protocol.TransferDecoder;
import io.everbook.protocol.WithdrawalState;
import io.everbook.site.protocol.Beacon;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Recognises each {@link MoneyCase} in the records of a run. */
final class MoneyCases {
    private static final int LONG_WAIT_TICKS = 50;

    private final World world;
    /** The newest record of each generation, by its origin. */
    private final Map<Long, DecidedRecord> ends = new HashMap<>();
    private final Set<Long> replaced = new HashSet<>();
    private final Map<UUID, WithdrawalState> states = new HashMap<>();

    MoneyCases(final World world) {
        this.world = world;
    }

    void onRecord(final DecidedRecord record, final MatchingEngine engine) {
        final StoredRecord stored = record.stored;
        ends.put(stored.origin(), record);
        for (final DecidedRecord.Update update : record.updates) {
            final Withdrawal terms = update.terms();
            states.put(terms.requestId(), update.state());
            count(MoneyCase.COMMIT_BEAT_EXPIRY, update.state() == WithdrawalState.PAID && update.expireTimeNs() != 0
                && update.expireTimeNs() <= engine.timeNs());
            count(MoneyCase.CLAIM_RESTATED_INTO_DEBT, record.entryResult == EntryResult.RESTATED && !terms.isRefund()
                && update.state() == WithdrawalState.CLAIMED && engine.balance(terms.account(), terms.asset())
                    < engine.money().held(terms.account(), terms.asset()));
        }
        count(MoneyCase.COMMIT_BY_REPLACED_MEMBERS, record.isCommit() && replaced.contains(stored.origin()));
        count(MoneyCase.CLAIM_RESTATED, record.entryResult == EntryResult.RESTATED);
        count(MoneyCase.DEPOSIT_REVERSED, record.entryResult != null && stored.is(ReverseDepositDecoder.TEMPLATE_ID));
        if (stored.is(DepositDecoder.TEMPLATE_ID)) {
            count(MoneyCase.DEPOSIT_REFUSED, record.entryResult == EntryResult.REFUSED);
            count(MoneyCase.DEPOSIT_TO_SUSPENSE, record.entryResult == EntryResult.SUSPENSE);
        }
        count(MoneyCase.TRANSFER_BOOKED, stored.is(TransferDecoder.TEMPLATE_ID) && record.rejection == Reason.NONE
            && stored.events().stream().anyMatch(event -> event.answers() != 0));
        if (record.rejection == Reason.NOT_HELD) {
            onLostRace(stored);
        }
    }

    void onReleaseWithStandby(final DecidedRecord mark, final DecidedRecord commit) {
        count(MoneyCase.RELEASE_WAITED_FOR_STANDBY, mark.tick - commit.tick > LONG_WAIT_TICKS && mark.without(commit)
            .stream().anyMatch(each -> each.hasTrade && Math.min(each.tick - commit.tick, mark.tick - each.tick)
                > LONG_WAIT_TICKS / 2));
    }

    void onPromotion(final DecidedRecord start, final boolean isForced) {
        count(isForced ? MoneyCase.FORCED_PROMOTION : MoneyCase.UNFORCED_PROMOTION, true);
        replaced.add(start.parent.stored.origin());
        boolean hasLaterTrade = false;
        for (final DecidedRecord lost : ends.get(start.parent.stored.origin()).without(start)) {
            hasLaterTrade |= lost.hasTrade;
            count(MoneyCase.COMMIT_LOST, !isForced && lost.isCommit());
            count(MoneyCase.CANCELLATION_LOST, lost.reports(WithdrawalState.CANCELLED)
                && start.open.stream().anyMatch(each -> each.terms().equals(lost.updates.get(0).terms())));
            count(MoneyCase.MARK_LOST_AFTER_PAYMENT, lost.stored.is(MarkSafeDecoder.TEMPLATE_ID)
                && lost.updates.stream().map(DecidedRecord.Update::terms)
                    .anyMatch(terms -> world.wallet.outside.paid.containsKey(terms)
                        && start.committed().contains(terms)));
            count(MoneyCase.PAID_SETTLEMENT_LOST, lost.reports(WithdrawalState.PAID));
            count(MoneyCase.FAILED_SETTLEMENT_LOST, lost.reports(WithdrawalState.FAILED));
            count(MoneyCase.DEPOSIT_AND_LATER_TRADE_LOST,
                hasLaterTrade && lost.entryResult == EntryResult.BOOKED && lost.stored.is(DepositDecoder.TEMPLATE_ID));
            count(MoneyCase.PASSED_RIGHT_LOST,
                lost.parent.rightHolder != Beacon.NONE && lost.rightHolder != lost.parent.rightHolder);
        }
    }

    private void onLostRace(final StoredRecord loser) {
        if (loser.is(CancelWithdrawalDecoder.TEMPLATE_ID)) {
            count(MoneyCase.COMMIT_BEAT_CANCEL,
                states.get(StoredRecord.cancelledRequest(loser.command())) == WithdrawalState.COMMITTED);
        } else {
            final WithdrawalState state = states.get(Withdrawal.of(new CommitWithdrawalDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(loser.command()), 0, new MessageHeaderDecoder()).terms())
                .requestId());
            count(MoneyCase.CANCEL_BEAT_COMMIT, state == WithdrawalState.CANCELLED);
            count(MoneyCase.EXPIRY_BEAT_COMMIT, state == WithdrawalState.EXPIRED);
        }
    }

    private void count(final MoneyCase which, final boolean hasOccurred) {
        if (hasOccurred) {
            world.coverage.onCase(which);
        }
    }
}
