package io.everbook.engine.match;

import io.everbook.engine.book.Instrument;

/**
 * Receives each trade from the matcher, in order.
 */
public interface Executions {
    /**
     * An aggressor traded with a resting order. The open quantities of both are already lower by what traded; neither
     * has ended yet.
     *
     * @param instrument traded.
     * @param tradeId    the instrument's count of its trades.
     * @param aggressor  slot of the order that came.
     * @param maker      slot of the order that rested.
     * @param price      of the trade, the maker's.
     * @param quantity   of the trade.
     */
    void executed(Instrument instrument, long tradeId, int aggressor, int maker, long price, long quantity);

    /**
     * What a trade brings about where one of its orders is special or a quote: a new peak, the end of another order. A
     * maker that has filled has left the book by then.
     *
     * @param instrument traded.
     * @param aggressor slot of the order that came.
     * @param maker slot of the order that rested.
     * @param quantity of the trade.
     * @param showsNext whether an iceberg whose peak is gone shows the next at once.
     * @return whether the aggressor may continue; false: it has ended.
     */
    boolean followed(Instrument instrument, int aggressor, int maker, long quantity, boolean showsNext);

    /**
     * Shows the next peak of an iceberg whose last one is gone, behind all others of its price.
     *
     * @param instrument of the order.
     * @param maker its slot; nothing happens where it still shows something, or has nothing left.
     */
    void showNext(Instrument instrument, int maker);

    /**
     * An order has filled and left the book: its slot is to be freed.
     *
     * @param order its slot.
     */
    void filled(int order);
}
