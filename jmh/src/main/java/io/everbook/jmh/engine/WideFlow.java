package io.everbook.jmh.engine;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A seeded flow for a wide book, which starts with 10,000 orders on about 1,000 levels. It continues with 50 % passive
 * limit orders, 35 % cancels of live orders, 10 % reductions, and 5 % immediate orders with about 3.6 fills each. Of
 * the passive orders, 30 % are at an exponentially distributed distance from the touch with a mean of 40 ticks, and 70
 * % are spread uniformly over 500 ticks. A simple internal book tracks the live orders.
 */
final class WideFlow {
    private static final int PREFILLED = 10_000;
    private static final int FEWEST_LIVE = PREFILLED / 2;
    private static final int TICKS = 500;
    private static final double MEAN_TICKS = 40;
    private static final int MOST_LOTS = 100;
    private static final int MOST_IMMEDIATE_LOTS = 300;
    private static final long MIDDLE = 100_000;

    private final TreeMap<Long, Map<Long, Order>> bids = new TreeMap<>();
    private final TreeMap<Long, Map<Long, Order>> asks = new TreeMap<>();
    private final SplittableRandom random;
    private final Flow flow;
    private final Order[] live;
    private int liveCount;
    private long lastId;

    private static final class Order {
        private final long id;
        private final boolean buys;
        private final long price;
        private long open;
        private int place;

        private Order(final long id, final boolean buys, final long price, final long open) {
            this.id = id;
            this.buys = buys;
            this.price = price;
            this.open = open;
        }
    }

    private WideFlow(final int messages, final long seed) {
        random = new SplittableRandom(seed);
        flow = new Flow(PREFILLED + messages, PREFILLED);
        live = new Order[PREFILLED + messages];
    }

    /**
     * Makes a flow.
     *
     * @param messages the number of messages after the initial orders.
     * @param seed the same seed makes the same flow.
     */
    static Flow make(final int messages, final long seed) {
        return new WideFlow(messages, seed).make();
    }

    private Flow make() {
        for (int i = 0; i < PREFILLED; i++) {
            final boolean buys = random.nextBoolean();
            rest(buys, MIDDLE + (buys ? -1 : 1) * (1 + random.nextInt(TICKS)));
        }
        while (flow.size() < flow.types.length) {
            final int dice = random.nextInt(100);
            if (dice < 50 || dice < 85 && liveCount < FEWEST_LIVE) {
                restSomewhere();
            } else if (dice < 85) {
                cancel(live[random.nextInt(liveCount)]);
            } else if (dice < 95) {
                reduce(live[random.nextInt(liveCount)]);
            } else {
                take(random.nextBoolean());
            }
        }
        return flow;
    }

    private void restSomewhere() {
        final boolean buys = random.nextBoolean();
        final long distance = 1 + (random.nextInt(10) < 3
            ? (long) (-MEAN_TICKS * Math.log(1 - random.nextDouble()))
            : random.nextInt(TICKS));
        final TreeMap<Long, Map<Long, Order>> opposite = side(!buys);
        final long touch = opposite.isEmpty() ? MIDDLE : buys ? opposite.firstKey() : opposite.lastKey();
        rest(buys, buys ? touch - distance : touch + distance);
    }

    private void rest(final boolean buys, final long price) {
        final Order order = new Order(++lastId, buys, price, 1 + random.nextInt(MOST_LOTS));
        flow.add(Flow.NEW, order.id, buys, price, order.open);
        side(buys).computeIfAbsent(price, first -> new LinkedHashMap<>()).put(order.id, order);
        order.place = liveCount;
        live[liveCount++] = order;
    }

    private void cancel(final Order order) {
        flow.add(Flow.CANCEL, order.id, order.buys, order.price, order.open);
        remove(order);
    }

    private void reduce(final Order order) {
        if (order.open > 1) {
            final long reduction = 1 + random.nextLong(order.open - 1);
            order.open -= reduction;
            flow.reductions[flow.size()] = reduction;
            flow.add(Flow.REDUCE, order.id, order.buys, order.price, order.open);
        }
    }

    private void take(final boolean buys) {
        final TreeMap<Long, Map<Long, Order>> opposite = side(!buys);
        if (opposite.isEmpty()) {
            return;
        }
        final long limit = buys ? opposite.lastKey() : opposite.firstKey();
        long open = 1 + random.nextInt(MOST_IMMEDIATE_LOTS);
        flow.immediate[flow.size()] = true;
        flow.add(Flow.NEW, ++lastId, buys, limit, open);
        while (open > 0 && !opposite.isEmpty()) {
            final Iterator<Order> best =
                (buys ? opposite.firstEntry() : opposite.lastEntry()).getValue().values().iterator();
            final Order maker = best.next();
            final long quantity = Math.min(open, maker.open);
            open -= quantity;
            maker.open -= quantity;
            if (maker.open == 0) {
                remove(maker);
            }
        }
    }

    private void remove(final Order order) {
        final Map<Long, Order> level = side(order.buys).get(order.price);
        level.remove(order.id);
        if (level.isEmpty()) {
            side(order.buys).remove(order.price);
        }
        liveCount--;
        live[order.place] = live[liveCount];
        live[order.place].place = order.place;
        live[liveCount] = null;
    }

    private TreeMap<Long, Map<Long, Order>> side(final boolean buys) {
        return buys ? bids : asks;
    }
}
