package io.everbook.engine.book;

/**
 * A pass over the open orders of a session that match a filter, oldest first. Any order may end or be withdrawn during
 * the pass. It is valid until an order is entered or {@link Orders#select} is called again. Not thread-safe.
 */
public final class OrderSelection {
    /** Matches every account, instrument or side. */
    public static final int ANY = -1;

    private static final int NONE = OrderSlab.NONE;

    private final OrderSlab slab;
    private OrderGroups groups;
    private int session;
    private int account;
    private int instrument;
    private boolean buys;
    private boolean sells;
    private int nextBuy = NONE;
    private int nextSell = NONE;

    OrderSelection(final OrderSlab slab) {
        this.slab = slab;
    }

    /** {@return the slot of the next order, or {@link OrderSlab#NONE} at the end} */
    public int next() {
        final int order = nextSell == NONE || nextBuy != NONE && slab.entry(nextBuy) < slab.entry(nextSell)
            ? nextBuy : nextSell;
        if (order != NONE) {
            skip(order);
        }
        return order;
    }

    /** {@return how many open orders match the filter now, whether the pass has visited them or not} */
    public int count() {
        return (buys ? groups.count(session, account, instrument, OrderGroups.BUY) : 0)
            + (sells ? groups.count(session, account, instrument, OrderGroups.SELL) : 0);
    }

    void begin(final OrderGroups groups, final int session, final int account, final int instrument, final int side) {
        this.groups = groups;
        this.session = session;
        this.account = account;
        this.instrument = instrument;
        buys = side == ANY || side == OrderGroups.BUY;
        sells = side == ANY || side == OrderGroups.SELL;
        nextBuy = buys ? groups.first(session, account, instrument, OrderGroups.BUY) : NONE;
        nextSell = sells ? groups.first(session, account, instrument, OrderGroups.SELL) : NONE;
    }

    void end() {
        nextBuy = NONE;
        nextSell = NONE;
    }

    /** Moves past an order if it is the next of its side. */
    void skip(final int order) {
        if (order == nextBuy) {
            nextBuy = groups.after(order);
        } else if (order == nextSell) {
            nextSell = groups.after(order);
        }
    }
}
