package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

import java.util.List;

/**
 * Orders named by their owners, and cancelled, one or many (MAS-1).
 */
final class ReferenceCancels {
    private static final int MASS_CANCEL_LIMIT = 10_000;

    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceCancels(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    Reason namingReason(final ReferenceSession sender, final CommandBytes c) {
        if (!state.instruments.containsKey(c.instrument())) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final ReferenceOrder order = named(sender, c);
        if (order == null || order.instrument.id != c.instrument()) {
            return Reason.UNKNOWN_ORDER;
        }
        return order.session == sender ? Reason.NONE : Reason.NOT_OWNER;
    }

    ReferenceOrder named(final ReferenceSession sender, final CommandBytes c) {
        final int at = c.template() == CommandBytes.CANCEL_REPLACE ? 152 : 48;
        final long orderId = c.i64(at);
        if (orderId == 0) {
            return sender.byClientId(c.clientId(at + 8));
        }
        return state.sessions.values().stream().flatMap(session -> session.orders.stream())
            .filter(order -> order.id == orderId).findFirst().orElse(null);
    }

    Outcome cancel(final ReferenceOrder order) {
        parts.endings.cancel(order, EndReason.REQUESTED).with("terminal", true);
        return Outcome.accepted(order.id);
    }

    Outcome massCancel(final ReferenceSession sender, final CommandBytes c) {
        final ReferenceSession target = state.sessions.get(c.i32(48) == 0 ? sender.id : c.i32(48));
        final int account = c.version() == 1 ? 0 : c.i32(56);
        final List<ReferenceOrder> matching = target.orders.stream()
            .filter(order -> c.instrument() == 0 || order.instrument.id == c.instrument())
            .filter(order -> c.u8(52) == CommandBytes.NULL_ENUM || order.side.value() == c.u8(52))
            .filter(order -> account == 0 || order.account == account).toList();
        final long eventsBefore = state.executions;
        int cancelled = 0;
        for (final ReferenceOrder order : matching) {
            if (order.live && (state.isBounded() ? state.executions - eventsBefore : cancelled) < MASS_CANCEL_LIMIT) {
                parts.endings.cancel(order, EndReason.MASS_CANCEL);
                cancelled++;
            }
        }
        state.answer("MassCancelled").with("cancelled", cancelled)
            .with("remaining", matching.stream().filter(order -> order.live).count());
        return Outcome.accepted(0);
    }
}
