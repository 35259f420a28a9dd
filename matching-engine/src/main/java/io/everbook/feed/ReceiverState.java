package io.everbook.feed;

/**
 * The state of a {@link MarketDataReceiver} or a {@link DropCopyReceiver}.
 */
public enum ReceiverState {
    /**
     * A market data receiver is waiting for a snapshot or applying one, and its books are incomplete. A drop copy
     * receiver has subscribed and has not received a response yet.
     */
    JOINING,
    /** The receiver has delivered everything that it knows to exist. */
    FOLLOWING,
    /** The receiver has detected a gap and is requesting the missing data. Its data is correct but delayed. */
    RECOVERING,
    /** The source has sent nothing for too long, so the data may be outdated. Recovery is automatic. */
    STALE
}
