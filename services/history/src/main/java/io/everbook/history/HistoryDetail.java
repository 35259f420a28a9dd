package io.everbook.history;

/** Which orders a {@link HistoryWriter} stores. Trades, fills, postings and candles are always complete. */
public enum HistoryDetail {
    /** Every order, with each of its executions. */
    EXECUTIONS,
    /**
     * An order and its executions only from its first fill on. Legs of lists, pegged and trailing orders, orders that
     * are tied to a position, and those that an extension has entered are always stored.
     */
    FILLS
}
