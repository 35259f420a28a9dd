package io.everbook.feed;

/**
 * Requests all packets that a receiver knows to be missing, and repeats the request for those that do not arrive in
 * time.
 */
final class MissingPackets {
    private static final int PACKETS_AT_ONCE = 4 * FeedResponder.MAX_PACKETS;

    private final ReceiverTimes times;
    private final FeedRequests requests;
    private final PacketWindow window;
    private final ReceiverCounts counts;
    private long askAtNs;
    private long askedFrom;
    private long askedTo;
    private int inVain;

    MissingPackets(
        final ReceiverTimes times,
        final FeedRequests requests,
        final PacketWindow window,
        final ReceiverCounts counts) {
        this.times = times;
        this.requests = requests;
        this.window = window;
        this.counts = counts;
    }

    /** Is called when the next expected packet is missing. */
    void begin(final long next, final long nowNs) {
        askAtNs = nowNs + times.reorderNs();
        askedFrom = next;
        askedTo = 0;
        inVain = 0;
    }

    /**
     * Is called when the expected packet advances. If all requested packets have arrived, more are requested at once.
     */
    void progress(final long next, final long nowNs) {
        if (askedTo > 0 && next > askedTo) {
            askAtNs = nowNs;
        }
    }

    boolean isDue(final long nowNs) {
        return nowNs - askAtNs >= 0;
    }

    /** Requests the missing packets, unless the next one has used up its retries. */
    boolean ask(final long next, final long highest, final long nowNs) {
        inVain = next > askedFrom ? 1 : inVain + 1;
        if (inVain > times.retries()) {
            return false;
        }
        askedFrom = next;
        askAtNs = nowNs + times.retryNs();
        final long last = Math.min(highest, next + window.capacity() - 1);
        int room = PACKETS_AT_ONCE;
        for (long from = next; from <= last && room > 0; from = window.beginOfGap(askedTo + 1, last)) {
            askedTo = Math.min(window.endOfGap(from, last), from + FeedResponder.MAX_PACKETS - 1);
            room -= (int) (askedTo - from + 1);
            counts.retransmissionRequests++;
            requests.retransmission(from, askedTo);
        }
        return true;
    }
}
