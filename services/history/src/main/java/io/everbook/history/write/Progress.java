package io.everbook.history.write;

import java.util.concurrent.TimeUnit;

/** What a writer remembers across its connections to the database. Other threads may read it. */
public final class Progress {
    /** The number with which this writer last claimed the database, or 0. */
    long claim;
    /** The checksum of a record of an old generation that a later promotion or restore is known to have kept. */
    long confirmedChecksum;
    private boolean hasConnected;
    private volatile long sequence;
    private volatile long completeMs = System.currentTimeMillis();
    private volatile long rows;
    private volatile long losses;

    /** Creates the progress of a writer that has not connected yet. */
    public Progress() {
    }

    /** Returns the last record that is known to be both in the journal and in the database. */
    public long sequence() {
        return sequence;
    }

    /** Returns the age of the database's contents. */
    public long lagNs() {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, System.currentTimeMillis() - completeMs));
    }

    /** Returns the number of rows written. */
    public long rows() {
        return rows;
    }

    /** Returns how often this writer has voided records. */
    public long losses() {
        return losses;
    }

    /** A writer that has just started must not make an old database look current. */
    void onConnected(final Position stored) {
        if (!hasConnected && stored.sequence() > 0) {
            completeMs = Math.min(completeMs, TimeUnit.NANOSECONDS.toMillis(stored.timeNs()));
        }
        hasConnected = true;
        sequence = 0;
    }

    void onVerified(final long verified) {
        sequence = verified;
    }

    void onCommitted(final Position position, final int count) {
        rows += count;
        completeMs = TimeUnit.NANOSECONDS.toMillis(position.timeNs());
        sequence = position.sequence();
    }

    void onIdle() {
        completeMs = System.currentTimeMillis();
    }

    void onLoss() {
        losses++;
    }
}
