package io.everbook.testkit.flow;

import io.everbook.api.Command;

/**
 * An endless sequence of commands for one session.
 *
 *
 * <p>The low half of a new order's client order id is its tag. Tags are unique within a run, so an order that is
 * executed twice is detected even under two command numbers.
 */
public interface OrderFlow {
    /** The next command, valid until the next call. */
    Command<?> next();

    /**
     * The tag of the command that {@link #next()} gave last.
     *
     * @return the low half of its client order id; 0 where it is not a new order.
     */
    long tag();
}
