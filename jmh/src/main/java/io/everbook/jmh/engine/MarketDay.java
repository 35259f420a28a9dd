package io.everbook.jmh.engine;

import io.everbook.api.EverbookException;
import io.everbook.cli.csv.OrderRow;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the recorded orders of a real market to a flow. Orders are renumbered, and prices become counts of ticks.
 */
final class MarketDay {
    /** The message that entered each order, by the market's order id. */
    private final Map<Long, Integer> entries = new HashMap<>();
    private final long[] open;
    private final Flow flow;
    private final long tick;

    private MarketDay(final List<OrderRow> rows) {
        flow = new Flow(rows.size(), 0);
        open = new long[rows.size()];
        tick = OrderRow.tick(rows);
    }

    static Flow read(final Path file) {
        final List<OrderRow> rows = OrderRow.read(file);
        final MarketDay day = new MarketDay(rows);
        rows.forEach(day::add);
        return day.flow;
    }

    private void add(final OrderRow row) {
        switch (row.action()) {
            case NEW, SEED -> enter(row);
            case IOC -> {
                open[entry(row.resting())] -= row.quantity();
                flow.immediate[flow.size()] = true;
                enter(row);
            }
            case CANCEL -> reduce(entry(row.orderId()), Long.MAX_VALUE);
            case REDUCE, PURGE, XEXEC -> reduce(entry(row.orderId()), row.quantity());
            default -> throw new EverbookException("message " + row.message() + " has the action " + row.action()
                + ", but the benchmarks support only limit orders, cancels and reductions");
        }
    }

    private void enter(final OrderRow row) {
        entries.put(row.orderId(), flow.size());
        open[flow.size()] = row.quantity();
        flow.add(Flow.NEW, flow.size() + 1, row.side() == Side.BUY, row.price() / tick, row.quantity());
    }

    private void reduce(final int entry, final long quantity) {
        open[entry] -= Math.min(open[entry], quantity);
        flow.reductions[flow.size()] = quantity;
        flow.add(open[entry] == 0 ? Flow.CANCEL : Flow.REDUCE,
            flow.ids[entry], flow.buys[entry], flow.prices[entry], open[entry]);
    }

    private int entry(final long orderId) {
        final Integer entry = entries.get(orderId);
        if (entry == null) {
            throw new EverbookException("row " + (flow.size() + 1) + " names order " + orderId
                + ", which no earlier row has entered");
        }
        return entry;
    }
}
