package io.everbook.engine.book;

/**
 * The layout of an exchange order id (ID-1): the partition, and below it the order's number. From logic version 8 on,
 * numbers are consecutive. Before that, a number encodes the order's slot and the slot's generation:
 * <pre>
 *   63   62         48 47              24 23               0
 *   +---+-------------+------------------+------------------+
 *   | 0 |  partition  |       slot       |    generation    |
 *   +---+-------------+------------------+------------------+
 * </pre>
 * Generations start at 1, so no id is 0. A slot whose generations are exhausted is retired, so no id is reused.
 */
public final class OrderId {
    /** The last generation of a slot. */
    public static final int MAX_GENERATION = (1 << 24) - 1;

    /** The number of slots that ids can distinguish. */
    public static final int MAX_SLOTS = 1 << 24;

    private static final int MASK_24 = (1 << 24) - 1;

    private OrderId() {
    }

    /**
     * Composes an id.
     *
     * @param partition  15 bits.
     * @param slot       24 bits.
     * @param generation 24 bits.
     * @return the id, above 0.
     */
    public static long of(final int partition, final int slot, final int generation) {
        return (long) partition << 48 | (long) slot << 24 | generation;
    }

    /**
     * {@return whether an id of any partition has a number}
     *
     * @param id any 64 bits.
     */
    public static boolean hasNumber(final long id, final long number) {
        return (id ^ number) << Short.SIZE == 0;
    }

    /**
     * The partition of an id.
     *
     * @param id any 64 bits.
     * @return 16 bits, which no partition equals if the topmost is set.
     */
    public static int partition(final long id) {
        return (int) (id >>> 48);
    }

    /**
     * The slot of an id.
     *
     * @param id any 64 bits.
     * @return 24 bits.
     */
    public static int slot(final long id) {
        return (int) (id >>> 24) & MASK_24;
    }

    /**
     * The generation of an id.
     *
     * @param id any 64 bits.
     * @return 24 bits.
     */
    public static int generation(final long id) {
        return (int) id & MASK_24;
    }
}
