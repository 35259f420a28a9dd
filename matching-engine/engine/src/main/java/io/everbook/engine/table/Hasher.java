package io.everbook.engine.table;

/**
 * Accumulates values into a 64-bit hash with the eight-byte step of xxHash. The result depends on their order and is
 * the same on every machine. It does not allocate.
 */
public final class Hasher {
    private static final long PRIME_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME_3 = 0x165667B19E3779F9L;
    private static final long PRIME_4 = 0x85EBCA77C2B2AE63L;

    private long hash;

    /** Creates an accumulator. */
    public Hasher() {
    }

    /**
     * Resets the hash.
     *
     * @param seed a value that distinguishes the kinds of hash.
     */
    public Hasher begin(final long seed) {
        hash = seed + PRIME_3;
        return this;
    }

    /**
     * Adds a value.
     *
     * @param value next in order.
     */
    public Hasher add(final long value) {
        hash ^= Long.rotateLeft(value * PRIME_2, 31) * PRIME_1;
        hash = Long.rotateLeft(hash, 27) * PRIME_1 + PRIME_4;
        return this;
    }

    /** The hash of what was added since it began; more can be added after. */
    public long value() {
        long h = hash;
        h = (h ^ (h >>> 33)) * PRIME_2;
        h = (h ^ (h >>> 29)) * PRIME_3;
        return h ^ (h >>> 32);
    }
}
