package io.everbook.cli.journal;

import io.everbook.api.AwaitSafe;
import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineKey;
import io.everbook.api.Deposit;
import io.everbook.api.KeyRight;
import io.everbook.api.QueryChannel;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.SetSafety;
import io.everbook.api.SetWithdrawalLimit;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.BalanceChangedEncoder;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.ChannelStatusEncoder;
import io.everbook.protocol.EntryAppliedEncoder;
import io.everbook.protocol.EntryResult;
import io.everbook.protocol.MarkSafeEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SafeReachedEncoder;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.TransferBookedEncoder;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalUpdatedEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.UUID;

/**
 * Appends the messages of deposits, withdrawals and the safe mark. No engine computes these records.
 */
final class MoneyMessages {
    private static final UUID ID = new UUID(1, 2);
    private static final Withdrawal TERMS = new Withdrawal(ID, 31, 2, 300, 5, 1, Bytes32.parse("=bank,7"));
    private static final Bytes32 HASH = Bytes32.parse("00ff1b7f".repeat(8));

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final EveryMessage day;
    private final UnsafeBuffer buffer;

    MoneyMessages(final EveryMessage day, final UnsafeBuffer buffer) {
        this.day = day;
        this.buffer = buffer;
    }

    void append() {
        List.of(new DefineKey().name("treasury").rights(KeyRight.TRADER, KeyRight.CUSTODY, KeyRight.WITHDRAW),
            new SetSafety().level(SafetyLevel.DISK), new DefineChannel().channel(1).custodySession(90),
            new SetWithdrawalLimit().asset(2).dailyLimit(9_000), new QueryChannel().channel(1),
            new ReverseDeposit().channel(1).entry(2).deposit(1).reference(Bytes32.parse("recall-1")),
            new CancelWithdrawal().account(31).requestId(ID), new CommitWithdrawal().terms(TERMS),
            new ClaimWithdrawal().entry(3).terms(TERMS)).forEach(day::appendAccepted);
        day.append(new ResumeChannel().channel(1), start ->
            new ChannelStatusEncoder().wrapAndApplyHeader(buffer, start, header).state(ChannelState.OPEN).limit());
        day.append(new Deposit().channel(1).entry(1).account(31).asset(2).amount(900).reference(HASH), start ->
            new BalanceChangedEncoder().wrapAndApplyHeader(buffer, start, header).change(BalanceChange.DEPOSIT)
                .amount(900).available(950).reserved(40).held(10).limit());
        day.append(new RequestWithdrawal().terms(TERMS), start -> new WithdrawalUpdatedEncoder()
            .wrapAndApplyHeader(buffer, start, header).state(WithdrawalState.HELD).limit());
        day.append(new SettleWithdrawal().channel(1).entry(4).claim(3).paid(true), start ->
            new EntryAppliedEncoder().wrapAndApplyHeader(buffer, start, header).result(EntryResult.BOOKED).limit());
        day.append(new Transfer().requestId(ID).fromAccount(31).toAccount(32), start ->
            new TransferBookedEncoder().wrapAndApplyHeader(buffer, start, header).limit());
        day.append(new AwaitSafe(), start ->
            new SafeReachedEncoder().wrapAndApplyHeader(buffer, start, header).safeSequence(99).limit());
        final UnsafeBuffer mark =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + MarkSafeEncoder.BLOCK_LENGTH]);
        new MarkSafeEncoder().wrapAndApplyHeader(mark, 0, header).sequence(99).standby(3);
        day.appendWithoutAnswer(mark);
    }
}
