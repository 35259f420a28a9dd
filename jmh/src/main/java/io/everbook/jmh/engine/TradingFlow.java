package io.everbook.jmh.engine;

import java.util.Random;

/**
 * A seeded flow that trades often around a fixed price. After 5,000 limit orders, it continues with 50 % passive limit
 * orders, 8 % immediate orders with about three fills each, and 42 % cancels. A cancel names any limit order that no
 * earlier cancel has named, so its order is usually old, and has been filled in about three of ten cases.
 *
 * <p>The algorithms of {@link Random} and {@link StrictMath} are specified, so a seed gives the same flow on every JVM.
 */
final class TradingFlow {
    private static final int INITIAL_ORDERS = 5_000;
    private static final int LIMIT_PERCENT = 50;
    private static final int IMMEDIATE_PERCENT = 8;
    private static final long MIDDLE = 30_000;
    /** The mean of the exponentially distributed distance of a limit order from the middle. */
    private static final double MEAN_TICKS = 20;
    private static final int IMMEDIATE_TICKS = 40;
    private static final int MOST_LOTS = 100;
    private static final int MOST_IMMEDIATE_LOTS = 200;

    private final Random random;
    private final Flow flow;
    /** The messages that entered the limit orders that no cancel has named yet. */
    private final int[] entries;
    private int entryCount;
    private long lastId;

    private TradingFlow(final int messages, final long seed) {
        random = new Random(seed);
        flow = new Flow(messages, 0);
        entries = new int[messages];
    }

    /**
     * Makes a flow.
     *
     * @param messages the number of messages, including the initial orders.
     * @param seed the same seed makes the same flow.
     */
    static Flow make(final int messages, final long seed) {
        return new TradingFlow(messages, seed).make(messages);
    }

    private Flow make(final int messages) {
        while (flow.size() < messages) {
            final int dice = random.nextInt(100);
            if (dice < LIMIT_PERCENT || flow.size() < INITIAL_ORDERS) {
                rest(random.nextBoolean());
            } else if (dice < LIMIT_PERCENT + IMMEDIATE_PERCENT) {
                take(random.nextBoolean());
            } else {
                cancel(random.nextInt(entryCount));
            }
        }
        return flow;
    }

    private void rest(final boolean buys) {
        final long distance = 1 + (long) (-MEAN_TICKS * StrictMath.log(1 - random.nextDouble()));
        entries[entryCount++] = flow.size();
        flow.add(Flow.NEW, ++lastId, buys, buys ? MIDDLE - distance : MIDDLE + distance, 1 + random.nextInt(MOST_LOTS));
    }

    private void take(final boolean buys) {
        flow.immediate[flow.size()] = true;
        flow.add(Flow.NEW, ++lastId, buys, buys ? MIDDLE + IMMEDIATE_TICKS : MIDDLE - IMMEDIATE_TICKS,
            1 + random.nextInt(MOST_IMMEDIATE_LOTS));
    }

    private void cancel(final int place) {
        final int entry = entries[place];
        entries[place] = entries[--entryCount];
        flow.add(Flow.CANCEL, flow.ids[entry], flow.buys[entry], flow.prices[entry], 0);
    }
}
