package io.everbook.engine.book;

/** Stops that wait for the price to rise, or to fall, to their stop price: the nearest first, then by slot. */
final class PriceTriggers extends SlotTrees {
    private final SpecialTerms specials;
    private final boolean rising;
    private int root = NONE;
    private int first = NONE;

    PriceTriggers(final SpecialTerms specials, final boolean rising) {
        super(specials.stopNodes().rows());
        this.specials = specials;
        this.rising = rising;
    }

    void addStop(final int order) {
        root = add(root, specials.row(order));
        first = first(root);
    }

    void removeStop(final int order) {
        root = remove(specials.row(order));
        first = first(root);
    }

    /** Returns the first order whose stop price a price reaches, or NONE. */
    int firstReachedBy(final long price) {
        return first != NONE && key(first) <= keyOf(price) ? specials.stopNodes().order(first) : NONE;
    }

    @Override
    long key(final int node) {
        return keyOf(specials.getOfRow(node, SpecialTerms.STOP_PRICE));
    }

    @Override
    long tieBreaker(final int node) {
        return specials.stopNodes().order(node);
    }

    private long keyOf(final long price) {
        return rising ? price : ~price;
    }
}
