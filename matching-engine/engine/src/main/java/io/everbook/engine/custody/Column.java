package io.everbook.engine.custody;

/**
 * The words of a row of {@link Withdrawals}, in their stored order. Those up to {@link #REQUEST_LOW} identify a
 * request, and those before {@link #ID} are its terms.
 */
public enum Column {
    /** One of the kinds that {@link Withdrawals} defines. */
    KIND,
    ACCOUNT,
    REQUEST_HIGH,
    REQUEST_LOW,
    ASSET,
    AMOUNT,
    FEE,
    /** For a transfer, the credited account. */
    CHANNEL,
    DESTINATION_0,
    DESTINATION_1,
    DESTINATION_2,
    DESTINATION_3,
    ID,
    STATE,
    /** The requester's session id, or 0. */
    SESSION,
    /** The account in which the money is held, which can be the suspense account. A refund usually has none: 0. */
    PAYER,
    EXPIRE_NS,
    COMMIT_SEQUENCE,
    COMMIT_NS,
    CLAIM
}
