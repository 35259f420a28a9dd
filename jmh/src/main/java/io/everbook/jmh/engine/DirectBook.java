package io.everbook.jmh.engine;

import io.everbook.testkit.replay.FlowReport;

import java.util.function.BiFunction;

/** Adapts a {@link BareBook} to the benchmark, and writes its events to a ring buffer. */
final class DirectBook implements BenchmarkedEngine {
    private final Flow flow;
    private final Ring ring;
    private final BareBook book;

    DirectBook(final Flow flow, final BiFunction<Flow, Events, BareBook> books) {
        this.flow = flow;
        ring = new Ring(flow);
        book = books.apply(flow, ring);
    }

    @Override
    public FlowReport dryRun() {
        final FlowReport report = new FlowReport();
        begin();
        for (int message = 0; message < flow.size(); message++) {
            book.learn(message);
            ring.drainTo(report);
        }
        return report;
    }

    @Override
    public void begin() {
        book.begin();
    }

    @Override
    public void apply(final int message) {
        book.apply(message);
    }

    @Override
    public void beginAgain(final int messages) {
        book.beginAgain();
    }

    @Override
    public void applyAgain(final int message) {
        book.learn(message);
    }
}
