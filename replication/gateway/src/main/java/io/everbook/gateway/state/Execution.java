package io.everbook.gateway.state;

/**
 * Something that happened to an order.
 *
 * @param id       the event's execution id, the same at every site.
 * @param order    as it is afterwards.
 * @param before   its name until then.
 * @param fill     of a trade, a bust or a correction; else null.
 * @param isAnswer whether it answers the record's command.
 */
public record Execution(long id, Kind kind, Order order, String before, Fill fill, boolean isAnswer) {
    /** What happened. */
    public enum Kind {
        ACCEPTED, TRADED, AMENDED, TRIGGERED, DECREMENTED, ENDED, BUSTED, CORRECTED
    }
}
