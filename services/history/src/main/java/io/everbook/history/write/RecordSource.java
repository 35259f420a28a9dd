package io.everbook.history.write;

import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.state.ExchangeView;

/** Feeds a journal to an exchange view. It is opened again for each new view. */
public interface RecordSource extends AutoCloseable {
    /** Starts the view, if possible with an engine that is not beyond the database's sequence. */
    void open(ExchangeView exchange, Recovery recovery, long databaseSequence);

    /** Delivers records, and returns the amount of work done. */
    int poll();

    /** Whether every known record has been delivered. */
    boolean isCaughtUp();

    /** Whether being caught up proves that the journal has no further record. */
    boolean knowsEnd();

    @Override
    void close();
}
