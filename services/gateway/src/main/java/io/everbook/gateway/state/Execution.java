package io.everbook.gateway.state;

/**
 * One change to an order, such as its acceptance, a fill or its cancellation.
 *
 * @param id the event's execution id, the same at every site.
 * @param order the order after the change.
 * @param fill the fill of a trade, bust or correction; otherwise null.
 * @param isAnswer whether this is the response to the record's command.
 */
public record Execution(long id, Kind kind, Order order, String before, Fill fill, boolean isAnswer) {
    /** The kind of change. */
    public enum Kind {
        ACCEPTED, TRADED, AMENDED, TRIGGERED, DECREMENTED, ENDED, BUSTED, CORRECTED
    }

    /** Whether it accepts the order or a leg of the record's command. An extension can enter others for the session. */
    public boolean isEntry() {
        return kind == Kind.ACCEPTED && (isAnswer || order.terms().listId() != 0);
    }
}
