package io.everbook.jmh.engine;

import java.util.SplittableRandom;

/** A flow that builds a book of a given size, and then alternately adds a resting order and cancels a random one. */
final class RestingFlow {
    private static final int ORDERS_OF_A_LEVEL = 10;
    private static final int MOST_LEVELS = 500;
    private static final long MIDDLE = 100_000;

    private final SplittableRandom random;
    private final Flow flow;
    private final int levels;
    private final int[] entries;

    private RestingFlow(
        final int resting, final int levels, final int instruments, final int messages, final long seed) {
        random = new SplittableRandom(seed);
        flow = new Flow(resting + messages, resting, instruments);
        this.levels = levels;
        entries = new int[resting + 1];
    }

    /**
     * Makes a flow on up to 500 levels a side, with about ten orders each.
     *
     * @param messages the even number of messages after the initial orders.
     * @param seed the same seed makes the same flow.
     */
    static Flow make(final int resting, final int messages, final long seed) {
        final int levels = Math.max(1, Math.min(MOST_LEVELS, resting / (2 * ORDERS_OF_A_LEVEL)));
        return make(resting, levels, 1, messages, seed);
    }

    /**
     * Makes a flow.
     *
     * @param resting the number of resting orders.
     * @param levels the levels of each side of a book, at most.
     * @param messages the even number of messages after the initial orders.
     * @param seed the same seed makes the same flow.
     */
    static Flow make(
        final int resting, final int levels, final int instruments, final int messages, final long seed) {
        return new RestingFlow(resting, levels, instruments, messages, seed).make(resting, messages);
    }

    private Flow make(final int resting, final int messages) {
        for (int i = 0; i < resting; i++) {
            entries[i] = enter();
        }
        for (int i = 0; i < messages; i += 2) {
            entries[resting] = enter();
            final int place = random.nextInt(resting + 1);
            cancel(entries[place]);
            entries[place] = entries[resting];
        }
        return flow;
    }

    private int enter() {
        final int message = flow.size();
        final boolean buys = random.nextBoolean();
        final long distance = 1 + random.nextInt(levels);
        flow.add(Flow.NEW, message + 1L, buys, buys ? MIDDLE - distance : MIDDLE + distance,
            1 + random.nextInt(ORDERS_OF_A_LEVEL));
        return message;
    }

    private void cancel(final int entry) {
        flow.add(Flow.CANCEL, flow.ids[entry], flow.buys[entry], flow.prices[entry], flow.quantities[entry]);
    }
}
