package io.everbook.engine.book;

/**
 * Trees of the trailing stops of one side that follow the market, sorted by distance in basis points and then by slot.
 * Each instrument keeps its own root.
 *
 * <p>A trade updates only the root. Each node holds the best price that its descendants have not seen yet, and passes
 * it on when the tree is searched or changed. A stop's extreme is therefore the best of its stored extreme and the
 * pending prices of its ancestors. Each node also summarises its subtree, so that a search descends only towards an
 * elected stop.
 *
 * <p>Pending prices and triggers of buy stops are negated. A larger value is then the better one on both sides.
 */
final class TrailingStops extends SlotTrees {
    private static final long BASIS_POINTS = 10_000;
    private static final long NO_PRICE = Long.MIN_VALUE;

    private static final int PENDING = 0;
    /** The highest price that triggers a stop of the subtree. */
    private static final int TRIGGER = 1;
    private static final int LEAST_DISTANCE = 2;
    /** Never negated. Before logic version 4, every trade triggers the stops whose extreme is not positive. */
    private static final int LOWEST_EXTREME = 3;
    private static final int WORDS = 4;

    private final SpecialTerms specials;
    private final StopNodes nodes;
    private final int sign;

    TrailingStops(final SpecialTerms specials, final StopNodes nodes, final boolean sells) {
        super(nodes.rows());
        this.specials = specials;
        this.nodes = nodes;
        sign = sells ? 1 : -1;
    }

    /** Must precede {@link #addStop}. It may allocate a page, which a trade that starts many stops should not do. */
    void prepare(final int order) {
        set(specials.row(order), PENDING, NO_PRICE);
    }

    /** Adds a stop that has an extreme and returns the root. */
    int addStop(final int root, final int order) {
        nodes.distance(specials.row(order), (int) specials.get(order, SpecialTerms.TRAILING));
        return add(root, specials.row(order));
    }

    /** Removes a stop, whose stored extreme is then up to date, and returns the root. */
    int removeStop(final int order) {
        final int root = remove(specials.row(order));
        nodes.distance(specials.row(order), 0);
        return root;
    }

    void follow(final int root, final long price) {
        raise(root, sign * price);
    }

    /** Returns the first order that the price just followed triggers, or NONE. */
    int firstElected(final int root, final long price, final boolean bySize) {
        int node = root;
        while (electsAny(node, price, bySize)) {
            beforeChange(node);
            if (electsAny(link(node, LEFT), price, bySize)) {
                node = link(node, LEFT);
            } else if (elects(ownTrigger(node), stored(node), price, bySize)) {
                return nodes.order(node);
            } else {
                node = link(node, RIGHT);
            }
        }
        return NONE;
    }

    /** Whether a price triggers a stop that is in no tree. */
    boolean fires(final int order, final long price) {
        return sign * price <= trigger(sign * stored(specials.row(order)), specials.get(order, SpecialTerms.TRAILING));
    }

    /** Returns a node's extreme without changing the tree. */
    long extreme(final int node) {
        long extreme = stored(node);
        for (int at = parent(node); at != NONE; at = parent(at)) {
            extreme = raised(extreme, get(at, PENDING));
        }
        return extreme;
    }

    @Override
    long key(final int node) {
        return nodes.distance(node);
    }

    @Override
    long tieBreaker(final int node) {
        return nodes.order(node);
    }

    @Override
    void beforeChange(final int node) {
        final long pending = get(node, PENDING);
        if (pending != NO_PRICE) {
            raise(link(node, LEFT), pending);
            raise(link(node, RIGHT), pending);
            set(node, PENDING, NO_PRICE);
        }
    }

    @Override
    void afterChange(final int node) {
        set(node, TRIGGER, ownTrigger(node));
        set(node, LEAST_DISTANCE, key(node));
        set(node, LOWEST_EXTREME, stored(node));
        afterGrowth(node, link(node, LEFT));
        afterGrowth(node, link(node, RIGHT));
    }

    @Override
    void afterGrowth(final int node, final int child) {
        if (child != NONE) {
            set(node, TRIGGER, Math.max(get(node, TRIGGER), get(child, TRIGGER)));
            set(node, LEAST_DISTANCE, Math.min(get(node, LEAST_DISTANCE), get(child, LEAST_DISTANCE)));
            set(node, LOWEST_EXTREME, Math.min(get(node, LOWEST_EXTREME), get(child, LOWEST_EXTREME)));
        }
    }

    /** The summary stays exact because a trigger rises with the extreme and falls with the distance. */
    private void raise(final int node, final long signedPrice) {
        if (node != NONE && signedPrice > get(node, PENDING)) {
            set(node, PENDING, signedPrice);
            set(node, TRIGGER, Math.max(get(node, TRIGGER), trigger(signedPrice, get(node, LEAST_DISTANCE))));
            set(node, LOWEST_EXTREME, raised(get(node, LOWEST_EXTREME), signedPrice));
            specials.setOfRow(node, SpecialTerms.EXTREME, raised(stored(node), signedPrice));
        }
    }

    private long raised(final long extreme, final long signedPrice) {
        return sign * Math.max(sign * extreme, signedPrice);
    }

    private boolean electsAny(final int node, final long price, final boolean bySize) {
        return node != NONE && elects(get(node, TRIGGER), get(node, LOWEST_EXTREME), price, bySize);
    }

    private boolean elects(final long trigger, final long extreme, final long price, final boolean bySize) {
        return sign * price <= trigger || !bySize && extreme <= 0;
    }

    private long ownTrigger(final int node) {
        return trigger(sign * stored(node), key(node));
    }

    /** The highest price below an extreme by at least some basis points of its absolute value (TRL-1). */
    private static long trigger(final long extreme, final long points) {
        final long size = Math.abs(extreme);
        final long distance =
            size / BASIS_POINTS * points + (size % BASIS_POINTS * points + BASIS_POINTS - 1) / BASIS_POINTS;
        final long trigger = extreme - Math.max(1, distance);
        return trigger < extreme ? trigger : NO_PRICE;
    }

    private long stored(final int node) {
        return specials.getOfRow(node, SpecialTerms.EXTREME);
    }

    private long get(final int node, final int word) {
        return nodes.summaries().get(node * WORDS + word);
    }

    private void set(final int node, final int word, final long value) {
        nodes.summaries().set(node * WORDS + word, value);
    }
}
