package io.everbook.engine.book;

/** The order in which the two sides of an auction are paired, and the price of a pair (AUC-2, AUC-7). */
public final class AuctionPairs {
    private AuctionPairs() {
    }

    /**
     * {@return the order of a side that trades first, or {@link OrderSlab#NONE}}
     *
     * @param side the side, as a raw schema value.
     */
    public static int first(final Book book, final int side) {
        if (book.market(side).count() > 0) {
            return book.market(side).first();
        }
        return book.side(side).depth() > 0 ? book.side(side).bestOrder() : OrderSlab.NONE;
    }

    /**
     * {@return the order that trades after another of its side, or {@link OrderSlab#NONE}}
     *
     * @param order the order's slot.
     */
    public static int after(final Book book, final OrderSlab slab, final int order) {
        if (slab.next(order) != OrderSlab.NONE) {
            return slab.next(order);
        }
        final BookSide side = book.side(slab.side(order));
        final int level = slab.isMarket(order) ? side.best() : side.worseThan(slab.level(order));
        return level == BookSide.NONE ? OrderSlab.NONE : side.firstOrder(level);
    }

    /**
     * {@return the price nearest to the target that both limits allow, or the null price if there is none}
     *
     * @param buy the slot of the buy, or NONE.
     * @param sell the slot of the sell, or NONE.
     * @param target in price units.
     */
    public static long price(final OrderSlab slab, final int buy, final int sell, final long target) {
        if (buy == OrderSlab.NONE || sell == OrderSlab.NONE) {
            return InstrumentRules.NO_PRICE;
        }
        final long highest = slab.isMarket(buy) ? Long.MAX_VALUE : slab.price(buy);
        final long lowest = slab.isMarket(sell) ? Long.MIN_VALUE : slab.price(sell);
        return lowest > highest ? InstrumentRules.NO_PRICE : Math.max(lowest, Math.min(target, highest));
    }
}
