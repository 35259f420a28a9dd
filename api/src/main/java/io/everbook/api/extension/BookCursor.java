package io.everbook.api.extension;

/** Iterates over displayed orders. It starts before the first one. */
public interface BookCursor {
    /**
     * Moves to the next order.
     *
     * @return false if there is none.
     */
    boolean next();

    /** {@return the order's price} */
    long price();

    /** {@return the order's displayed quantity} */
    long quantity();
}
