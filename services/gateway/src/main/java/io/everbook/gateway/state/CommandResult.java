package io.everbook.gateway.state;

import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * The result of a session's command, as read from its record.
 *
 * @param id the execution id of the terminal response.
 * @param sendTimeNs when the command was sent, by the sender's clock.
 * @param memo the command's memo; empty if it has none.
 * @param eventsBefore the number of the session's last event before the terminal response.
 * @param reason NONE if the command was accepted.
 * @param name the client order id that a rejected command had; empty if it had none.
 * @param instrument the command's instrument, or 0 if it has none.
 * @param entry the requested terms of a new order.
 * @param order the order that a pending cancel or a rejected command named or duplicated; null if none is known.
 * @param cancelled how many orders a mass cancel cancelled.
 * @param remaining how many matching orders it left open, or how many entries a mass quote skipped.
 * @param cancelFailure why the cancel failed in a cancel-replace that still entered its order; otherwise NONE.
 * @param pending whether the command is a CancelOrder that waits for paused work.
 */
public record CommandResult(
    long id, int session, int template, long sendTimeNs, Memo memo, long eventsBefore, Reason reason, String name,
    int instrument, Entry entry, Order order, int cancelled, int remaining, Reason cancelFailure,
    Pending pending) {

    /**
     * The terms that the rejection of a new order repeats.
     *
     * @param quantity negative if it is not known.
     * @param account  0 if none was named.
     */
    public record Entry(Side side, long quantity, int account) {
    }

    /** Whether a cancel is pending, and whether an earlier cancel of its order already was. */
    public enum Pending {
        NO, FIRST, AGAIN
    }

    /** Whether the command is a cancel whose result follows in a later record. */
    public boolean isPending() {
        return pending != Pending.NO;
    }

    /** {@return the result of a pending cancel whose order has closed for another reason} */
    public CommandResult tooLate(final Order closed) {
        return new CommandResult(id, session, template, sendTimeNs, memo, eventsBefore, Reason.UNKNOWN_ORDER, name,
            instrument, entry, closed, cancelled, remaining, cancelFailure, pending);
    }

    /** {@return the message for a mass cancel that left orders open} */
    public String remainingText() {
        return cancelled + " orders were cancelled and " + remaining + " are still open; send the request again";
    }
}
