package io.everbook.jmh.pipeline;

/** Completes each command without doing anything, so that its latency consists of the machine's own stalls. */
record IdleLoop(Responses responses) implements Pipeline {
    @Override
    public void enter(
        final long id, final boolean buys, final long price, final long quantity, final boolean immediate) {
        responses.complete();
    }

    @Override
    public void cancel(final long id) {
        responses.complete();
    }

    @Override
    public void reduce(final long id, final long reduction, final long total) {
        responses.complete();
    }

    @Override
    public void idle() {
    }

    @Override
    public void close() {
    }
}
