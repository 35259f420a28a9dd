package io.everbook.engine.book;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The extension that owns an instrument, and the prices that it has set (EXT-1, EXT-8). A price is first offered and
 * then applied, because the reference price of a frozen instrument must not change.
 */
public final class Ownership {
    private static final long NONE = InstrumentRules.NO_PRICE;
    private static final int OFFERED = 2;

    private final int extension;
    private final boolean clears;
    /** The mark and the index in force, and then the offered ones. */
    private final long[] prices = {NONE, NONE, NONE, NONE};
    private final PriceTests tests = new PriceTests();

    /**
     * Creates it without prices.
     *
     * @param extension the owner's id.
     * @param clears whether the owner replaces the risk policy.
     */
    public Ownership(final int extension, final boolean clears) {
        this.extension = extension;
        this.clears = clears;
    }

    /** {@return the owner's id} */
    public int extension() {
        return extension;
    }

    boolean clears() {
        return clears;
    }

    /** {@return when the prices are tested against the stops} */
    public PriceTests tests() {
        return tests;
    }

    long price(final int trigger) {
        return prices[place(trigger)];
    }

    /** Stores prices until they are applied. */
    public void offer(final long mark, final long index) {
        prices[OFFERED] = mark;
        prices[OFFERED + 1] = index;
    }

    /**
     * Puts an offered price in force.
     *
     * @param trigger {@link SpecialTerms#ON_MARK} or {@link SpecialTerms#ON_INDEX}.
     */
    public void apply(final int trigger) {
        prices[place(trigger)] = prices[OFFERED + place(trigger)];
    }

    /** {@return whether both offered prices are in force} */
    public boolean isUpToDate() {
        return prices[0] == prices[OFFERED] && prices[1] == prices[OFFERED + 1];
    }

    static int place(final int trigger) {
        return trigger == SpecialTerms.ON_MARK ? 0 : 1;
    }

    /**
     * Writes the prices.
     *
     * @param out the hash or the snapshot.
     */
    public void write(final LongConsumer out) {
        for (final long price : prices) {
            out.accept(price);
        }
    }

    /**
     * Reads the prices.
     *
     * @param in the snapshot.
     */
    public void read(final LongSupplier in) {
        Arrays.setAll(prices, place -> in.getAsLong());
    }
}
