package io.everbook.jmh.engine;

/**
 * An order book that is called directly with decoded values. An implementation keeps one book for each instrument of
 * the flow.
 */
abstract class BareBook {
    final Flow flow;
    final Events events;

    BareBook(final Flow flow, final Events events) {
        this.flow = flow;
        this.events = events;
    }

    /** Creates one book per instrument. */
    abstract void begin();

    /** Empties the books, with no new objects where they can be used again. */
    void beginAgain() {
        begin();
    }

    /** Selects the book of an instrument. */
    abstract void turnTo(int instrument);

    /** Applies a message for the first time, and keeps what its sender learns from the response. */
    void learn(final int message) {
        apply(message);
    }

    final void apply(final int message) {
        if (flow.instruments() > 1) {
            turnTo(flow.instrument(message));
        }
        switch (flow.types[message]) {
            case Flow.NEW -> enter(message);
            case Flow.CANCEL -> cancel(message);
            case Flow.MODIFY -> modify(message);
            default -> reduce(message);
        }
    }

    abstract void enter(int message);

    abstract void cancel(int message);

    abstract void modify(int message);

    abstract void reduce(int message);
}
