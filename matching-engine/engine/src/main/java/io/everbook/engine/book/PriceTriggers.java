package io.everbook.engine.book;

/** Stops that wait for the price to rise, or to fall, to their stop price: the nearest first, then by slot. */
final class PriceTriggers extends SlotTrees {
    private final SpecialTerms specials;
    private final boolean rising;
    private final int word;
    private int root = NONE;
    private int first = NONE;

    PriceTriggers(final SpecialTerms specials, final boolean rising) {
        this(specials, rising, SpecialTerms.STOP_PRICE);
    }

    /** Sorts by another word than the stop price. */
    PriceTriggers(final SpecialTerms specials, final boolean rising, final int word) {
        super(specials.stopNodes().rows());
        this.specials = specials;
        this.rising = rising;
        this.word = word;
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
        return keyOf(specials.getOfRow(node, word));
    }

    @Override
    long tieBreaker(final int node) {
        return specials.stopNodes().order(node);
    }

    private long keyOf(final long price) {
        return rising ? price : ~price;
    }
}
