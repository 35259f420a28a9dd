package io.everbook.jmh.engine;

import io.everbook.testkit.replay.FlowReport;
import io.everbook.testkit.replay.FlowReport.Line;

/**
 * A ring buffer for the events of a bare book, in which new events overwrite the oldest. Each event is eight longs:
 * {@code kind | message | up to four columns of the report | 0 | 0}.
 */
final class Ring implements Events {
    private static final int WORDS = 8;
    private static final int MASK = (1 << 16) * WORDS - 1;
    private static final Line[] LINES = Line.values();
    private static final int NEW = Line.NEW.ordinal();
    private static final int TRADE = Line.TRADE.ordinal();
    private static final int CANCELLED = Line.CANCELLED.ordinal();
    private static final int MODIFIED = Line.MODIFIED.ordinal();
    private static final int CANCEL_REJECTED = Line.CANCEL_REJECTED.ordinal();
    private static final int MODIFY_REJECTED = Line.MODIFY_REJECTED.ordinal();

    private final long[] words = new long[MASK + 1];
    private final Flow flow;
    private int next;
    private int drained;

    Ring(final Flow flow) {
        this.flow = flow;
    }

    @Override
    public void accepted(final int message) {
        put(NEW, message, digit(flow.buys[message]), flow.ids[message], flow.prices[message],
            flow.quantities[message]);
    }

    @Override
    public void traded(final int message, final long price, final long quantity, final long maker) {
        put(TRADE, message, price, quantity, maker, flow.ids[message]);
    }

    @Override
    public void cancelled(final int message, final boolean buys, final long price) {
        put(CANCELLED, message, digit(buys), flow.ids[message], price, 0);
    }

    @Override
    public void modified(final int message) {
        put(MODIFIED, message, digit(flow.buys[message]), flow.ids[message], flow.prices[message],
            flow.quantities[message]);
    }

    @Override
    public void rejected(final int message) {
        put(flow.types[message] == Flow.CANCEL ? CANCEL_REJECTED : MODIFY_REJECTED, message, flow.ids[message],
            0, 0, 0);
    }

    private void put(final int kind, final long message, final long a, final long b, final long c, final long d) {
        final int at = next;
        words[at] = kind;
        words[at + 1] = message;
        words[at + 2] = a;
        words[at + 3] = b;
        words[at + 4] = c;
        words[at + 5] = d;
        words[at + 6] = 0;
        words[at + 7] = 0;
        next = at + WORDS & MASK;
    }

    private static int digit(final boolean buys) {
        return buys ? 0 : 1;
    }

    /** Adds the events since the last call to a report. */
    void drainTo(final FlowReport report) {
        while (drained != next) {
            final Line line = LINES[(int) words[drained]];
            final long[] columns = new long[columns(line)];
            System.arraycopy(words, drained + 1, columns, 0, columns.length);
            report.add(line, columns);
            drained = drained + WORDS & MASK;
        }
        report.endOfSequence();
    }

    private static int columns(final Line line) {
        return switch (line) {
            case NEW, TRADE, MODIFIED -> 5;
            case CANCELLED -> 4;
            case CANCEL_REJECTED, MODIFY_REJECTED -> 2;
        };
    }
}
