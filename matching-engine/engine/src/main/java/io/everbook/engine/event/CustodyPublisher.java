package io.everbook.engine.event;

import io.everbook.api.Epoch;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.Channel;
import io.everbook.engine.custody.Column;
import io.everbook.engine.custody.Custody;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.ChannelStatusEncoder;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.EntryAppliedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SafeReachedEncoder;
import io.everbook.protocol.TransferBookedEncoder;
import io.everbook.protocol.WithdrawalUpdatedEncoder;

/** Encodes the events of channels, withdrawals, transfers and the safe mark. */
public final class CustodyPublisher {
    private final EngineState state;
    private final Custody custody;
    private final Withdrawals rows;
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final WithdrawalUpdatedEncoder updated = new WithdrawalUpdatedEncoder();
    private final EntryAppliedEncoder applied = new EntryAppliedEncoder();
    private final ChannelStatusEncoder status = new ChannelStatusEncoder();
    private final SafeReachedEncoder reached = new SafeReachedEncoder();
    private final TransferBookedEncoder booked = new TransferBookedEncoder();

    public CustodyPublisher(final EngineState state, final EventFrame frame) {
        this.state = state;
        this.frame = frame;
        custody = state.ledger().custody();
        rows = custody.withdrawals();
    }

    /**
     * Publishes a withdrawal's new state to its requester and then to its channel, except to one session that is about
     * to get it as a response. The operator takes the requester's place if a restated withdrawal has none.
     */
    public void withdrawalChanged(final int row, final Session except) {
        final int requesterId = rows.getInt(row, Column.SESSION);
        final Session requester =
            state.sessions().find(requesterId == 0 && rows.isRestated(row) ? Operator.SESSION : requesterId);
        final Session wallet = state.sessions().find(custody.channel(rows.getInt(row, Column.CHANNEL)).session());
        if (requester != null && requester != except) {
            withdrawal(row, requester);
        }
        if (wallet != except) {
            withdrawal(row, wallet);
        }
    }

    /** Publishes WithdrawalUpdated to one session. */
    public void withdrawal(final int row, final Session session) {
        frame.event(encode(row).header(), session);
    }

    /** Publishes WithdrawalUpdated as the response to a command. */
    public void withdrawalResponse(final int row, final IncomingCommand command) {
        frame.response(encode(row).commandNumber(command.number()).header(), command.session());
    }

    private WithdrawalUpdatedEncoder encode(final int row) {
        final int offset = frame.claimZeroed(WithdrawalUpdatedEncoder.BLOCK_LENGTH);
        updated.wrapAndApplyHeader(frame.buffer(), offset, messageHeader).terms()
            .requestIdHigh(rows.get(row, Column.REQUEST_HIGH))
            .requestIdLow(rows.get(row, Column.REQUEST_LOW))
            .amount(rows.get(row, Column.AMOUNT))
            .fee(rows.get(row, Column.FEE))
            .putDestination(rows.get(row, Column.DESTINATION_0), rows.get(row, Column.DESTINATION_1),
                rows.get(row, Column.DESTINATION_2), rows.get(row, Column.DESTINATION_3))
            .account(rows.getInt(row, Column.ACCOUNT))
            .asset(rows.getInt(row, Column.ASSET))
            .channel(rows.getInt(row, Column.CHANNEL))
            .refund(rows.getInt(row, Column.KIND));
        return updated.withdrawalId(rows.get(row, Column.ID))
            .expireTimeNs(rows.get(row, Column.EXPIRE_NS))
            .commitSequence(rows.get(row, Column.COMMIT_SEQUENCE))
            .claim(rows.get(row, Column.CLAIM))
            .lastEntry(custody.channel(rows.getInt(row, Column.CHANNEL)).lastEntry())
            .generation(Epoch.generation(state.epoch()))
            .state(rows.state(row))
            .restated((short) (rows.isRestated(row) ? 1 : 0));
    }

    /** Publishes EntryApplied as the response to a command. */
    public void applied(final IncomingCommand command, final Channel channel, final long entry, final boolean repeat) {
        applied.wrapAndApplyHeader(frame.buffer(), frame.claimZeroed(EntryAppliedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .entry(entry)
            .channel(channel.id())
            .result(channel.result(entry))
            .repeated((short) (repeat ? 1 : 0));
        frame.response(applied.header(), command.session());
    }

    /** Publishes ChannelStatus to the channel's own session. */
    public void status(final Channel channel) {
        frame.event(encode(channel).header(), state.sessions().find(channel.session()));
    }

    /** Publishes ChannelStatus as the response to a command. */
    public void statusResponse(final IncomingCommand command, final Channel channel, final long continueAfter) {
        encode(channel).commandNumber(command.number()).continueAfter(continueAfter);
        frame.response(status.header(), command.session());
    }

    private ChannelStatusEncoder encode(final Channel channel) {
        final int offset = frame.claimZeroed(ChannelStatusEncoder.BLOCK_LENGTH);
        return status.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .lastEntry(channel.lastEntry())
            .safeSequence(custody.safeMark().sequence())
            .channel(channel.id())
            .generation(Epoch.generation(state.epoch()))
            .state(channel.state());
    }

    /** Publishes SafeReached with the current mark. */
    public void safeReached(final Session session) {
        reached.wrapAndApplyHeader(frame.buffer(), frame.claim(SafeReachedEncoder.BLOCK_LENGTH), messageHeader)
            .safeSequence(custody.safeMark().sequence());
        frame.event(reached.header(), session);
    }

    /** Publishes TransferBooked as the response to a command. */
    public void transferred(final IncomingCommand command, final ClientOrderIdDecoder id, final boolean repeat) {
        booked.wrapAndApplyHeader(frame.buffer(), frame.claimZeroed(TransferBookedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .repeated((short) (repeat ? 1 : 0))
            .requestId().high(id.high()).low(id.low());
        frame.response(booked.header(), command.session());
    }
}
