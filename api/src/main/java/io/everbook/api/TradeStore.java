package io.everbook.api;

import java.util.List;

/**
 * The application's database of trades, which {@code Exchange.follow} keeps equal to the journal. It holds each trade
 * exactly once, because it stores its position in the same transaction as the trades. Several instances of an
 * application may share one database, or each may have its own.
 *
 * <p>The methods are called on one thread, and may block. If one throws, the exception is logged, and a second later
 * the exchange continues from {@link #position()}. Trading does not wait for the store.
 */
public interface TradeStore {
    /**
     * Reads the stored position.
     *
     * @return the {@link Batch#to()} of the last stored batch, or the empty string if there is none.
     * @throws Exception if the database fails.
     */
    String position() throws Exception;

    /**
     * Stores a batch. Do all of this in one transaction:
     * <ol>
     * <li>Replace the position {@link Batch#from()} by {@link Batch#to()}. If another is stored, return false.
     * <li>If the batch {@linkplain Batch#voidsRecords() voids records}, delete what was stored for them.
     * <li>Store the trades and the corrections.
     * </ol>
     *
     * @param batch the batch, which can be empty.
     * @return true if the batch is stored, and false if another instance has moved the position.
     * @throws Exception if the database fails, whether or not the transaction was committed.
     */
    boolean store(Batch batch) throws Exception;

    /**
     * The changes between two positions. A position is opaque ASCII text of at most 400 characters.
     *
     * @param from the position that must be stored.
     * @param to the position after this batch.
     * @param lastKept the sequence of the last record before this batch that remains valid.
     * @param lastVoided the sequence of the last stored record that a promotion has lost, or 0 if it lost none. The
     *     records after {@code lastKept} are then void, and their sequences, trade ids and order ids are used again.
     * @param trades the trades after {@code lastKept}, in order.
     * @param corrections the corrections after {@code lastKept}, in order. Apply them after the trades.
     */
    record Batch(
        String from, String to, long lastKept, long lastVoided, List<Trade> trades,
        List<Trade.Correction> corrections) {

        /** {@return whether a promotion has lost records that the store has already received} */
        public boolean voidsRecords() {
            return lastVoided != 0;
        }
    }
}
