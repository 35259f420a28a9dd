package io.everbook.api;

/**
 * Composes and decomposes epochs. An epoch has the generation in its upper 16 bits and the leadership term in the
 * remaining bits. This class is stateless.
 *
 * <p>Each promotion and each planned migration starts a generation. Its number is {@code 32 * n + id}, where {@code n}
 * counts the promotions and planned migrations and {@code id} is the site that started it, so two sites never start the
 * same generation. The first generation is 0.
 */
public final class Epoch {
    /** The exclusive upper limit for the id of a site that votes in any generation after the first. */
    public static final int SITES = 32;

    /** The highest generation. */
    public static final int GENERATION_MAX = Short.MAX_VALUE;

    private static final int TERM_BITS = 48;

    private Epoch() {
    }

    /**
     * {@return the epoch of a term}
     *
     * @param generation the generation to which the term belongs.
     * @param term the leadership term, counted from 0 in each generation.
     */
    public static long of(final int generation, final long term) {
        return (long) generation << TERM_BITS | term;
    }

    /**
     * {@return the generation of an epoch}
     *
     * @param epoch an epoch from a record or a logon response.
     */
    public static int generation(final long epoch) {
        return (int) (epoch >>> TERM_BITS);
    }

    /**
     * {@return the leadership term of an epoch}
     *
     * @param epoch an epoch from a record or a logon response.
     */
    public static long term(final long epoch) {
        return epoch & (1L << TERM_BITS) - 1;
    }

    /**
     * {@return the number of the next generation if the given site starts it}
     *
     * @param generation the current generation.
     * @param site the site id.
     */
    public static int generationAfter(final int generation, final int site) {
        return (generation / SITES + 1) * SITES + site;
    }
}
