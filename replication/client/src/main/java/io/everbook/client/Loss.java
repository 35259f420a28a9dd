package io.everbook.client;

/**
 * The acknowledged commands and delivered events of one session that had not reached a standby when it was promoted.
 * Ranges are inclusive, and a range is empty if its last number is below its first.
 *
 * @param session the session id.
 * @param lastSequence the last record that was kept; anything received so far with a higher sequence is void.
 * @param firstCommand the first acknowledged command that was lost and has no effect.
 * @param lastCommand the last such command.
 * @param firstEvent the first void event; the order, fill or cancellation that it reported did not happen. Event
 *     numbers are reused, so the session's next event has this number.
 * @param lastEvent the last void event.
 */
public record Loss(
    int session, long lastSequence, long firstCommand, long lastCommand, long firstEvent, long lastEvent) {
    /** {@return how many acknowledged commands were lost} */
    public long commands() {
        return Math.max(0, lastCommand - firstCommand + 1);
    }

    /** {@return how many events are void} */
    public long events() {
        return Math.max(0, lastEvent - firstEvent + 1);
    }
}
