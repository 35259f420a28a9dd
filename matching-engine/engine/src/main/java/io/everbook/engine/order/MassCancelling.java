package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSelection;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.DefinitionPublisher;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Handles mass cancels (MAS-1) of a session's orders, optionally filtered by instrument, account and side. One command
 * cancels at most 10,000 orders, oldest first, and reports how many remain (SEQ-5). From logic version 7 on, legs that
 * close with a cancelled order count towards that limit, and orders that must wait for paused work count as
 * remaining (WRK-2).
 */
public final class MassCancelling {
    static final int MOST = 10_000;

    private static final int BOTH_SIDES = Side.NULL_VAL.value();

    private final EngineState state;
    private final OrderCloser closer;
    private final PendingCancels pending;
    private final DefinitionPublisher totals;
    private final MassCancelDecoder decoder = new MassCancelDecoder();
    /** The progress of the current command. */
    private long firstEvent;
    private int cancelled;

    public MassCancelling(
        final EngineState state,
        final OrderCloser closer,
        final PendingCancels pending,
        final DefinitionPublisher totals) {
        this.state = state;
        this.closer = closer;
        this.pending = pending;
        this.totals = totals;
    }

    /** Cancels the orders that its fields choose; there may be none. */
    public Reason cancel(final IncomingCommand command) {
        decode(command);
        if (command.instrument() != 0 && state.instruments().find(command.instrument()) == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        sweep(command, target(command.session()));
        return Reason.NONE;
    }

    private void sweep(final IncomingCommand command, final Session target) {
        final int instrument =
            command.instrument() == 0 ? OrderSelection.ANY : state.instruments().find(command.instrument()).slot();
        firstEvent = state.nextExecutionId();
        cancelled = 0;
        if (cancelOldest(select(target, instrument)) == MOST && state.has(Feature.PENDING_CANCELS)) {
            final int end = instrument == OrderSelection.ANY ? state.instruments().count() : instrument + 1;
            for (int slot = Math.max(0, instrument); slot < end; slot++) {
                sweepRest(target, state.instruments().at(slot));
            }
        }
        totals.massCancelled(command, cancelled, select(target, instrument).count());
    }

    /** Returns the number of orders that must wait. */
    private int cancelOldest(final OrderSelection selection) {
        int frozen = 0;
        while (frozen < MOST && !isAtLimit()) {
            final int order = selection.next();
            if (order == OrderSlab.NONE) {
                break;
            }
            if (pending.defers(order, EndReason.MASS_CANCEL)) {
                frozen++;
            } else {
                cancelled++;
                closer.cancel(order, EndReason.MASS_CANCEL);
            }
        }
        return frozen;
    }

    private boolean isAtLimit() {
        return (state.has(Feature.BOUNDED_WORK) ? state.nextExecutionId() - firstEvent : cancelled) >= MOST;
    }

    /** A repetition would find the same waiting orders again, so those behind them are reached by instrument. */
    private void sweepRest(final Session target, final Instrument instrument) {
        final OrderSelection selection = select(target, instrument.slot());
        if (!instrument.isFrozen()) {
            cancelOldest(selection);
        } else if (selection.count() > 0) {
            pending.deferAll(instrument, target.slot(), account(), side());
        }
    }

    private OrderSelection select(final Session target, final int instrument) {
        return state.orders().select(target.slot(), account(), instrument, side());
    }

    private int account() {
        return isEveryAccount(decoder.account()) ? OrderSelection.ANY : accountKey(decoder.account());
    }

    private int side() {
        return decoder.sideRaw() == BOTH_SIDES ? OrderSelection.ANY : decoder.sideRaw();
    }

    private int accountKey(final int id) {
        return state.accounts().keyOf(id);
    }

    private static boolean isEveryAccount(final int account) {
        return account == 0 || account == MassCancelDecoder.accountNullValue();
    }

    private void decode(final IncomingCommand command) {
        decoder.wrap(
            command.buffer(), command.bodyOffset(), MassCancelDecoder.BLOCK_LENGTH, command.version());
    }

    private Session target(final Session sender) {
        return decoder.targetSession() == 0 ? sender : state.sessions().find(decoder.targetSession());
    }
}
