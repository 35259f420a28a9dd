package io.everbook.engine.match;

import io.everbook.engine.book.Instrument;

/** Receives each trade from the matcher, in order. */
public interface Executions {
    /**
     * Is called when a taker has traded with a resting order. Both open quantities are already reduced, and neither
     * order is closed yet.
     *
     * @param tradeId the trade's number within the instrument.
     * @param aggressor the taker's slot.
     * @param maker the resting order's slot.
     */
    void executed(Instrument instrument, long tradeId, int aggressor, int maker, long price, long quantity);

    /**
     * Applies the consequences of a trade with a special order or a quote, such as a new peak or the cancellation of
     * another order. A filled maker has already left the book.
     *
     * @param aggressor slot of the order that came.
     * @param maker slot of the order that rested.
     * @param showsNext whether an iceberg whose peak is gone shows the next at once.
     * @return whether the aggressor may continue; false: it has ended.
     */
    boolean followed(Instrument instrument, int aggressor, int maker, long quantity, boolean showsNext);

    /**
     * Refreshes an iceberg whose peak is used up, at the back of the displayed queue.
     *
     * @param instrument the instrument of the order.
     * @param maker its slot; nothing happens where it still shows something, or has nothing left.
     */
    void showNext(Instrument instrument, int maker);

    /** An order has filled and left the book: its slot is to be freed. */
    void filled(int order);
}
