package io.everbook.engine.money;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.BalancePublisher;
import io.everbook.engine.event.CustodyPublisher;
import io.everbook.engine.event.EventFrame;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.protocol.AwaitSafeDecoder;
import io.everbook.protocol.CancelWithdrawalDecoder;
import io.everbook.protocol.ClaimWithdrawalDecoder;
import io.everbook.protocol.CommitWithdrawalDecoder;
import io.everbook.protocol.DefineChannelDecoder;
import io.everbook.protocol.DepositDecoder;
import io.everbook.protocol.QueryChannelDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RequestWithdrawalDecoder;
import io.everbook.protocol.ResumeChannelDecoder;
import io.everbook.protocol.ReverseDepositDecoder;
import io.everbook.protocol.SetSafetyDecoder;
import io.everbook.protocol.SetWithdrawalLimitDecoder;
import io.everbook.protocol.SettleWithdrawalDecoder;
import io.everbook.protocol.TransferDecoder;

import java.util.function.IntPredicate;

/** Creates the handlers of this package, and routes commands and timers to them. */
public final class MoneyCommands {
    private final SafetyCommands safety;
    private final ChannelCommands channels;
    private final WalletEntries entries;
    private final WithdrawalCommands withdrawals;
    private final TransferCommands transfers;

    /** Creates the handlers. The predicate tells whether an asset is defined or traded. */
    public MoneyCommands(
        final EngineState state,
        final EventFrame frame,
        final BulkCancellations cancellations,
        final IntPredicate isKnownAsset,
        final ExtensionCalls extensions) {
        final CustodyPublisher events = new CustodyPublisher(state, frame);
        final AccessPublisher responses = new AccessPublisher(frame);
        final Bookings bookings = new Bookings(state, new BalancePublisher(state, frame), cancellations);
        safety = new SafetyCommands(state, events, responses);
        channels = new ChannelCommands(state, events);
        entries = new WalletEntries(state, bookings, events, isKnownAsset);
        withdrawals = new WithdrawalCommands(state, bookings, events, responses, extensions);
        transfers = new TransferCommands(state, bookings, events, extensions);
    }

    /** Decides a session's command. */
    public Reason decide(final IncomingCommand command) {
        return switch (command.templateId()) {
            case SetSafetyDecoder.TEMPLATE_ID -> safety.configure(command);
            case AwaitSafeDecoder.TEMPLATE_ID -> safety.await(command);
            case DefineChannelDecoder.TEMPLATE_ID -> channels.define(command);
            case QueryChannelDecoder.TEMPLATE_ID -> channels.query(command);
            case ResumeChannelDecoder.TEMPLATE_ID -> channels.resume(command);
            case DepositDecoder.TEMPLATE_ID, ReverseDepositDecoder.TEMPLATE_ID, ClaimWithdrawalDecoder.TEMPLATE_ID,
                SettleWithdrawalDecoder.TEMPLATE_ID -> entries.apply(command);
            case RequestWithdrawalDecoder.TEMPLATE_ID -> withdrawals.request(command);
            case CancelWithdrawalDecoder.TEMPLATE_ID -> withdrawals.cancel(command);
            case CommitWithdrawalDecoder.TEMPLATE_ID -> withdrawals.commit(command);
            case SetWithdrawalLimitDecoder.TEMPLATE_ID -> withdrawals.setLimit(command);
            case TransferDecoder.TEMPLATE_ID -> transfers.transfer(command);
            default -> throw new IllegalStateException("no handler for template " + command.templateId());
        };
    }

    /** Applies a site's MarkSafe. */
    public void onMark(final IncomingCommand command) {
        safety.mark(command);
    }

    /** Closes the channels, because a generation has started that may lack some of their entries. */
    public void onPromotion() {
        channels.closeAll();
    }

    /** Expires the withdrawal that is due first. */
    public void onExpiry() {
        withdrawals.expireNext();
    }
}
