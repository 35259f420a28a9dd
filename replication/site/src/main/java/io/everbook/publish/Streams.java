package io.everbook.publish;

import io.everbook.protocol.FeedChannel;
import io.everbook.site.aeron.driver.DriverSpace;

import java.util.List;

/** The Aeron channels and streams of a publisher; the streams are the same on every channel. */
final class Streams {
    /** Requests for packets and snapshots of market data. */
    static final int MARKET_DATA_REQUESTS = 40;

    /** Market data responses to a requester that has its own endpoint. */
    static final int ANSWERS = 41;

    /** Requests for drop copies. */
    static final int DROP_COPY_REQUESTS = 50;

    /** Queries of outcomes, orders and trades. */
    static final int OUTCOME_QUERIES = 22;

    private static final int LIVE = 30;
    private static final int IPC_ANSWERS = 1 << 24;

    private static final String LIVE_PARAMETERS = "term-length=" + (DriverSpace.LIVE_TERM_LENGTH >> 20) + "m";

    private Streams() {
    }

    /** Returns an IPC response stream id that is unique within the media driver. */
    static int ipcAnswers(final long correlationId) {
        return IPC_ANSWERS | (int) correlationId & IPC_ANSWERS - 1;
    }

    /** Live packets of a market data channel. */
    static int live(final FeedChannel channel) {
        return LIVE + channel.value();
    }

    /**
     * Returns the channels for live packets. Over IPC a stalled subscriber is soon left behind, and over UDP the
     * fastest subscriber sets the pace.
     *
     * @param endpoint the UDP endpoint, or null for IPC only.
     */
    static List<String> liveChannels(final String endpoint) {
        final String ipc = "aeron:ipc?" + LIVE_PARAMETERS + "|untethered-window-limit-timeout=100ms";
        return endpoint == null ? List.of(ipc)
            : List.of(ipc, "aeron:udp?control=" + endpoint + "|control-mode=dynamic|fc=max|" + LIVE_PARAMETERS);
    }

    /**
     * Returns the channels for requests.
     *
     * @param endpoint the UDP endpoint, or null for IPC only.
     */
    static List<String> requestChannels(final String endpoint) {
        return endpoint == null ? List.of("aeron:ipc") : List.of("aeron:ipc", "aeron:udp?endpoint=" + endpoint);
    }
}
