package io.everbook.publish;

/** A running reader, which is recreated after a failure. Used by one thread. */
interface ReaderPart extends AutoCloseable {
    /** Does a bounded amount of work. */
    int doWork(long nowNs);

    @Override
    void close();
}
