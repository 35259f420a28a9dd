package io.everbook.perpetuals;

/** How the mark price is computed (rule PRC-4). */
public enum MarkMode {
    /** The mark is the index. */
    INDEX,
    /** The mark is the median of the marks that the sources report. */
    GIVEN,
    /** The mark is the index plus the book's smoothed distance from it. */
    BASIS
}
