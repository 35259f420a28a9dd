package io.everbook.perpetuals.reference;

/** The fixed terms of a perpetual, and the price at which it starts. */
record Contract(long tick, long lotSize, long k, long maxPrice, long firstPrice) {
    /** The largest position that NUM-4 allows, in lots. */
    long capacity() {
        return (1L << 53) / maxPrice / k;
    }
}
