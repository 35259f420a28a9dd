package io.everbook.api.wallet;

import io.everbook.api.EverbookException;

/** Appends to the log from the position that the driver has compared with the exchange, and notices other writers. */
final class LogWriter {
    private final WalletLog log;
    private long lastEntry;
    private int generation;
    private boolean isFenced;

    LogWriter(final WalletLog log) {
        this.log = log;
    }

    /** Stores the generation before it reads the position, so that no writer of an older one can append after that. */
    void start(final int exchangeGeneration) {
        log.raiseGeneration(exchangeGeneration);
        generation = log.generation();
        lastEntry = log.lastEntry();
        isFenced = false;
    }

    long lastEntry() {
        return lastEntry;
    }

    int generation() {
        return generation;
    }

    /** Returns whether another instance has written since {@link #start}. Nothing is appended from then on. */
    boolean isFenced() {
        return isFenced;
    }

    void checkPosition() {
        isFenced |= log.lastEntry() != lastEntry;
    }

    /** Throws an exception unless the log has this entry, which the exchange has applied, under that number. */
    void require(final long number, final WalletEntry applied) {
        if (!log.read(number).equals(applied)) {
            throw mismatch(number);
        }
    }

    static EverbookException mismatch(final long number) {
        return new EverbookException("entry " + number + " of the log differs from the one that the exchange has"
            + " applied: restore the log that belongs to this exchange");
    }

    void append(final WalletEntry entry) {
        if (!isFenced && log.append(lastEntry + 1, generation, entry)) {
            lastEntry++;
        } else {
            isFenced = true;
        }
    }
}
