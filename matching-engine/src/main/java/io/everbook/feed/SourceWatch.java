package io.everbook.feed;

/** Detects that a source has stopped sending heartbeats. It is used on the receiver's thread. */
final class SourceWatch {
    private static final long NEVER = Long.MIN_VALUE;
    private static final long NS_PER_MS = 1_000_000;

    private final long silenceNs;
    private long receivedNs = NEVER;
    private long sinceNs = NEVER;
    private boolean suspected;
    private boolean silent;

    SourceWatch(final long silenceNs) {
        this.silenceNs = silenceNs;
    }

    /** Something came; returns whether the source had been silent. */
    boolean onMessage(final long nowNs) {
        final boolean returns = silent;
        receivedNs = nowNs;
        sinceNs = nowNs;
        suspected = false;
        silent = false;
        return returns;
    }

    /**
     * Whether this poll detects that the source has stopped. That needs two polls without new data, so that a pause of
     * the caller is not mistaken for one of the source.
     */
    boolean isFoundSilent(final long nowNs) {
        if (sinceNs == NEVER) {
            sinceNs = nowNs;
        }
        if (silent || nowNs - sinceNs < silenceNs) {
            return false;
        }
        silent = suspected;
        suspected = true;
        return silent;
    }

    boolean isSilent() {
        return silent;
    }

    long receivedNs() {
        return receivedNs;
    }

    String inWords(final long nowNs) {
        final long ms = (nowNs - sinceNs) / NS_PER_MS;
        return receivedNs == NEVER
            ? "nothing has been received from its source since the start, " + ms + " ms ago"
            : "its source has stopped sending: last message " + ms + " ms ago";
    }
}
