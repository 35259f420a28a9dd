package io.everbook.api;

/** The price that triggers a stop or take-profit order (rule EXT-8). */
public enum StopTrigger {
    /** The price of a trade in the book. */
    LAST,
    /** The mark price that the instrument's extension sets. It requires logic version 7. */
    MARK,
    /** The index price that the instrument's extension sets. It requires logic version 7. */
    INDEX
}
