package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.OrderSelection;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.DefinitionPublisher;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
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

    /** Creates the handler. */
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

    /** Checks that the sender may cancel the target's orders, which the role check alone does not establish. */
    public Reason authorityFault(final IncomingCommand command) {
        decode(command);
        final Session sender = command.session();
        final Session target = target(sender);
        if (target == null) {
            return Reason.UNKNOWN_SESSION;
        }
        return target == sender || sender.hasAnyOf(rolesFor(sender, target)) ? Reason.NONE : Reason.NOT_AUTHORISED;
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
        final OrderSelection selection = select(command, target);
        final long firstEvent = state.nextExecutionId();
        int cancelled = 0;
        int frozen = 0;
        for (int order = selection.next(); order != OrderSlab.NONE; order = selection.next()) {
            if (pending.defers(order, EndReason.MASS_CANCEL)) {
                frozen++;
            } else {
                cancelled++;
                closer.cancel(order, EndReason.MASS_CANCEL);
            }
            final long done = state.has(Feature.BOUNDED_WORK) ? state.nextExecutionId() - firstEvent : cancelled;
            if (done >= MOST || frozen == MOST) {
                break;
            }
        }
        totals.massCancelled(command, cancelled, selection.count());
    }

    private OrderSelection select(final IncomingCommand command, final Session target) {
        return state.orders().select(
            target.slot(),
            isEveryAccount(decoder.account()) ? OrderSelection.ANY : accountKey(decoder.account()),
            command.instrument() == 0 ? OrderSelection.ANY : state.instruments().find(command.instrument()).slot(),
            decoder.sideRaw() == BOTH_SIDES ? OrderSelection.ANY : decoder.sideRaw());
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

    private static int rolesFor(final Session sender, final Session target) {
        final int anyone = Role.MARKET_OPS | Role.SYSTEM;
        return sender.participant() == target.participant() ? anyone | Role.RISK : anyone;
    }
}
