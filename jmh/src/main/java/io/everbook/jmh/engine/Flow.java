package io.everbook.jmh.engine;

import io.everbook.protocol.Side;
import io.everbook.testkit.replay.FlowRow;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The messages of a flow in parallel arrays, so that reading them costs every engine the same. */
final class Flow {
    static final byte NEW = 0;
    static final byte CANCEL = 1;
    /** An order's price moves or its open quantity rises: it loses its place, and may trade. */
    static final byte MODIFY = 2;
    /** An order's open quantity falls: it keeps its place. */
    static final byte REDUCE = 3;

    final byte[] types;
    /** The sender's ids, unique. */
    final long[] ids;
    final boolean[] buys;
    /** The price of a new or modified order, or the last known price of a cancelled order. */
    final long[] prices;
    /** The open quantity after a modification or a reduction. */
    final long[] quantities;
    /** The quantity that a reduction removes. */
    final long[] reductions;
    final boolean[] immediate;
    private final int unmeasured;
    private final int instruments;
    private int size;

    /**
     * Creates an empty flow.
     *
     * @param capacity   how many messages it will have.
     * @param unmeasured how many of them only fill the book.
     */
    Flow(final int capacity, final int unmeasured) {
        this(capacity, unmeasured, 1);
    }

    /**
     * Creates an empty flow for several books.
     *
     * @param capacity how many messages it will have.
     * @param unmeasured how many of them only fill the books.
     */
    Flow(final int capacity, final int unmeasured, final int instruments) {
        this.unmeasured = unmeasured;
        this.instruments = instruments;
        types = new byte[capacity];
        ids = new long[capacity];
        buys = new boolean[capacity];
        prices = new long[capacity];
        quantities = new long[capacity];
        reductions = new long[capacity];
        immediate = new boolean[capacity];
    }

    /**
     * Reads a recorded flow.
     *
     * @return all its messages.
     */
    static Flow read(final Path file) {
        final List<FlowRow> rows = FlowRow.read(file);
        final Flow flow = new Flow(rows.size(), 0);
        final Map<Long, FlowRow> lastTerms = new HashMap<>();
        for (final FlowRow row : rows) {
            final byte type = switch (row.type()) {
                case N -> NEW;
                case C -> CANCEL;
                case M -> MODIFY;
            };
            flow.immediate[flow.size] = row.immediateOrCancel();
            final FlowRow terms = type == CANCEL ? lastTerms.getOrDefault(row.orderId(), row) : row;
            lastTerms.put(row.orderId(), terms);
            flow.add(type, row.orderId(), terms.side() == Side.BUY, terms.price(), row.quantity());
        }
        return flow;
    }

    /** Adds a message. Any other field that is not false or 0 must be set first. */
    void add(final byte type, final long id, final boolean buys, final long price, final long quantity) {
        types[size] = type;
        ids[size] = id;
        this.buys[size] = buys;
        prices[size] = price;
        quantities[size] = quantity;
        size++;
    }

    int size() {
        return size;
    }

    /** How many messages fill the book before the clock starts. */
    int unmeasured() {
        return unmeasured;
    }

    int instruments() {
        return instruments;
    }

    /** Returns the zero-based instrument of a message. Orders are assigned to instruments round-robin. */
    int instrument(final int message) {
        return instruments == 1 ? 0 : (int) (ids[message] % instruments);
    }

    /** One more than the largest id. */
    int idBound() {
        long largest = 0;
        for (int i = 0; i < size; i++) {
            largest = Math.max(largest, ids[i]);
        }
        return Math.toIntExact(largest + 1);
    }
}
