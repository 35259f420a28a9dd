package io.everbook.api.wallet;

import io.everbook.api.Bytes32;

/**
 * The durable log of one channel, whose entries are numbered from 1 (rule CHN-2). It must survive the loss of the
 * members' provider. {@link FileWalletLog} keeps it in a file; a replicated database suits it too.
 *
 * <p>A write is atomic, and is durable when it returns. Reads see only durable writes. The driver calls the log on one
 * thread, and stops if a method throws an exception.
 */
public interface WalletLog {
    /** {@return the channel that this log belongs to} */
    int channel();

    /** {@return the number of the last entry, or 0 if there is none} */
    long lastEntry();

    /**
     * {@return an entry}
     *
     * @param number from 1 to {@link #lastEntry()}.
     */
    WalletEntry read(long number);

    /**
     * {@return the entry number of a {@link Receipt}, or 0 if there is none}
     *
     * @param reference the receipt's reference.
     * @param isReversal whether to find the reversal instead of the deposit.
     */
    long find(Bytes32 reference, boolean isReversal);

    /**
     * Appends an entry if the writer is up to date. This fences a second instance of the wallet service.
     *
     * @param number the entry's number, which must be {@link #lastEntry()} plus 1.
     * @param generation the generation that the writer knows, which must be {@link #generation()}.
     * @param entry the entry.
     * @return false if either condition fails, in which case nothing is written.
     */
    boolean append(long number, int generation, WalletEntry entry);

    /** {@return the newest generation of the exchange that was stored, or 0} */
    int generation();

    /**
     * Stores a generation, unless it or a newer one is stored already.
     *
     * @param generation the exchange's generation.
     */
    void raiseGeneration(int generation);
}
