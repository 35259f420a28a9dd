package io.everbook.testkit.verify.client;

/** A session that a run drives. Used only by the client thread. */
interface SessionActor extends AutoCloseable {
    SessionRecorder recorder();

    /**
     * Starts or stops the session's order flow.
     *
     * @param on whether it sends.
     */
    void flow(boolean on);

    /**
     * Receives, and sends what is due.
     *
     * @param nowNs the time.
     * @return the work done.
     */
    int duty(long nowNs);

    @Override
    void close();
}
