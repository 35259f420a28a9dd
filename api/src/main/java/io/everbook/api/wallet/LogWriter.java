package io.everbook.api.wallet;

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

    void append(final WalletEntry entry) {
        if (!isFenced && log.append(lastEntry + 1, generation, entry)) {
            lastEntry++;
        } else {
            isFenced = true;
        }
    }
}
