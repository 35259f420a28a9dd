package io.everbook.jmh.engine;

import io.everbook.api.EventListener;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderExecutedDecoder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Assigns orders to sessions uniformly at random, and reassigns any order that would match its own session. Self-trade
 * prevention therefore checks every match but changes none.
 */
final class Senders implements EventListener {
    private final Map<Long, List<Long>> partners = new HashMap<>();
    private final Flow flow;
    private final int sessions;
    private final int[] senders;
    private final SplittableRandom random;
    private long aggressor;

    Senders(final Flow flow, final int sessions, final long seed) {
        this.flow = flow;
        this.sessions = sessions;
        senders = new int[flow.idBound()];
        random = new SplittableRandom(seed);
        for (int i = 0; i < senders.length; i++) {
            senders[i] = random.nextInt(sessions);
        }
    }

    /** Returns the index of an order's session. */
    int of(final long order) {
        return senders[(int) order];
    }

    /** The aggressor's execution of a trade arrives first. */
    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        final long order = event.clientOrderId().low();
        if (event.liquidity() == Liquidity.MAKER) {
            partners.computeIfAbsent(order, first -> new ArrayList<>()).add(aggressor);
            partners.computeIfAbsent(aggressor, first -> new ArrayList<>()).add(order);
        } else {
            aggressor = order;
        }
    }

    /** Reassigns the orders that matched an order of the same session. */
    void part() {
        for (int message = 0; message < flow.size(); message++) {
            final List<Long> met = flow.types[message] == Flow.NEW ? partners.get(flow.ids[message]) : null;
            while (met != null && meetsItself(flow.ids[message], met)) {
                senders[(int) flow.ids[message]] = random.nextInt(sessions);
            }
        }
    }

    private boolean meetsItself(final long order, final List<Long> met) {
        return met.stream().anyMatch(partner -> of(partner) == of(order));
    }
}
