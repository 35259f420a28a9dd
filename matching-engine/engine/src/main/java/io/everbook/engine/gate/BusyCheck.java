package io.everbook.engine.gate;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.work.PendingWork;
import io.everbook.protocol.AdjustBalanceDecoder;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.CommitWithdrawalDecoder;
import io.everbook.protocol.DefineCalendarDecoder;
import io.everbook.protocol.ExtensionAdminCommandDecoder;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.ReopenDecoder;
import io.everbook.protocol.RequestWithdrawalDecoder;
import io.everbook.protocol.SetCancelCountdownDecoder;
import io.everbook.protocol.SetHolidaysDecoder;
import io.everbook.protocol.SteerReopeningDecoder;
import io.everbook.protocol.TransferDecoder;

/**
 * Decides which commands must wait for pending work (WRK-2). Commands about single orders and quotes make this check
 * themselves, because a retry must first be recognised as one.
 */
public final class BusyCheck {
    private final EngineState state;
    private final PendingWork work;

    /** Reads the pending work of a state. */
    public BusyCheck(final EngineState state) {
        this.state = state;
        this.work = state.work();
    }

    /** Whether a command is rejected as BUSY before it is decided. */
    public boolean rejects(final IncomingCommand command) {
        if (needsAllInstruments(command.templateId())) {
            return work.isBehind() || work.hasPaused();
        }
        return switch (command.templateId()) {
            case AdjustBalanceDecoder.TEMPLATE_ID, RequestWithdrawalDecoder.TEMPLATE_ID,
                CommitWithdrawalDecoder.TEMPLATE_ID, TransferDecoder.TEMPLATE_ID -> work.isBehind();
            case MassCancelDecoder.TEMPLATE_ID ->
                !state.has(Feature.PENDING_CANCELS) && (work.isBehind() || isBlocked(command.instrument()));
            case ExtensionCommandDecoder.TEMPLATE_ID, ExtensionAdminCommandDecoder.TEMPLATE_ID ->
                work.isBehind() || isBlocked(command.instrument());
            case SetCancelCountdownDecoder.TEMPLATE_ID -> false;
            // Each entry is checked by itself, whatever instrument the header names.
            case MassQuoteDecoder.TEMPLATE_ID -> !state.has(Feature.PENDING_CANCELS) && isBlocked(command.instrument());
            default -> !command.namesClientId() && isBlocked(command.instrument());
        };
    }

    private boolean isBlocked(final int id) {
        final Instrument instrument = state.instruments().ofId(id);
        return instrument != null && work.blocks(instrument);
    }

    /** Whether a command at that time could meet work that is unfinished, including work that falls due by then. */
    public boolean mayMeetWork(final long timeNs, final int template, final int instrumentId) {
        if (!state.has(Feature.BOUNDED_WORK)) {
            return false;
        }
        if (work.job() != null || work.hasMoved() || state.withdrawn().count() > 0
            || state.expiries().firstNs() < timeNs
            || Math.min(state.timers().firstNs(), state.indicatives().firstNs()) <= timeNs) {
            return true;
        }
        if (!work.hasPaused()) {
            return false;
        }
        final Instrument instrument = state.instruments().ofId(instrumentId);
        return instrument == null || instrument.isFrozen() || work.isResumeDue(timeNs)
            || needsAllInstruments(template) || template == MassQuoteDecoder.TEMPLATE_ID;
    }

    private static boolean needsAllInstruments(final int template) {
        return template == ChangePolicyDecoder.TEMPLATE_ID || template == ReopenDecoder.TEMPLATE_ID
            || template == SteerReopeningDecoder.TEMPLATE_ID || template == DefineCalendarDecoder.TEMPLATE_ID
            || template == SetHolidaysDecoder.TEMPLATE_ID;
    }
}
