package io.everbook.gateway.state;

import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * How a session's command was decided.
 *
 * @param id            the execution id of the event that answers it.
 * @param template      of the command.
 * @param memo          of the command; empty where it has none.
 * @param eventsBefore  the number of the session's last event before that one.
 * @param reason        NONE if it is accepted.
 * @param name          the client order id that a rejected command had; empty if it had none.
 * @param instrument    that the command names; 0: none.
 * @param entry         what a new order asked for.
 * @param order         that a rejected command named or repeated; null if none is known.
 * @param cancelled     how many orders a mass cancel ended.
 * @param remaining     how many matching orders it left open, or how many entries a mass quote skipped.
 * @param cancelFailure why a cancel-replace went on without its cancel; NONE if it didn't.
 */
public record CommandResult(
    long id, int session, int template, Memo memo, long eventsBefore, Reason reason, String name, int instrument,
    Entry entry, Order order, int cancelled, int remaining, Reason cancelFailure) {

    /**
     * The terms that the rejection of a new order repeats.
     *
     * @param quantity negative if it is not known.
     * @param account  0 if none was named.
     */
    public record Entry(Side side, long quantity, int account) {
    }

    /** {@return the message for a mass cancel that left orders open} */
    public String remainingText() {
        return cancelled + " orders were cancelled and " + remaining + " are still open; send the request again";
    }
}
