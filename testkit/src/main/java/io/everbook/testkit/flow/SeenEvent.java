package io.everbook.testkit.flow;

/**
 * A numbered event, reduced to the fields that the checks compare.
 *
 * @param eventNumber the event number within the session.
 * @param sequence the sequence of the command that caused the event.
 * @param template the message's template id.
 * @param commandNumber the command to which the event responds, or 0 for none.
 * @param tag the low half of the client order id if the event decides a new order, otherwise 0.
 * @param reason the schema value of the reject reason, or 0 if the event is not a reject.
 * @param terminal whether the event is the terminal response of its command.
 * @param hash the hash of all of the event's bytes.
 */
public record SeenEvent(
    long eventNumber, long sequence, int template, long commandNumber, long tag, int reason, boolean terminal,
    long hash) {
}
