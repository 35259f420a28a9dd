package io.everbook.feed;

/**
 * A live view of the counters of a {@link MarketDataReceiver}. Read it on the receiver's thread.
 */
public final class ReceiverCounts {
    long applied;
    long repeated;
    long outdated;
    long gaps;
    long snapshots;
    long retransmissionRequests;
    long snapshotRequests;

    ReceiverCounts() {
    }

    /** {@return the number of packets applied, excluding snapshot parts} */
    public long applied() {
        return applied;
    }

    /** {@return the number of duplicates of packets that had already been applied} */
    public long repeated() {
        return repeated;
    }

    /** {@return the number of messages ignored because they belong to an earlier generation} */
    public long outdated() {
        return outdated;
    }

    /** {@return the number of sequence gaps that began while no other packet was missing} */
    public long gaps() {
        return gaps;
    }

    /** {@return the number of snapshots applied; each after the first closed a gap that retransmission could not} */
    public long snapshots() {
        return snapshots;
    }

    /** {@return the number of retransmission requests sent} */
    public long retransmissionRequests() {
        return retransmissionRequests;
    }

    /** {@return the number of requests sent for snapshot parts} */
    public long snapshotRequests() {
        return snapshotRequests;
    }
}
