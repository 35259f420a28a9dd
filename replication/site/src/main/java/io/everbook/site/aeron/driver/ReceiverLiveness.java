package io.everbook.site.aeron.driver;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records when each receiver of this site's streams last sent a status message, by endpoint. The driver
 * writes, and any thread may read.
 */
public final class ReceiverLiveness {
    private final Map<String, Receiver> receivers = new ConcurrentHashMap<>();

    /** Registers a channel to an endpoint, which may have several. */
    Receiver opened(final String endpoint) {
        final Receiver receiver = receivers.computeIfAbsent(endpoint, missing -> new Receiver());
        receiver.channels++;
        return receiver;
    }

    void closed(final String endpoint) {
        receivers.computeIfPresent(endpoint, (key, receiver) -> --receiver.channels == 0 ? null : receiver);
    }

    /**
     * Returns when the receiver at an endpoint last sent a status message.
     *
     * @return by {@link System#nanoTime()}, 0 for never.
     */
    public long lastStatusNs(final String endpoint) {
        final Receiver receiver = receivers.get(endpoint);
        return receiver == null ? 0 : receiver.lastStatusNs;
    }

    /** The receiver at one endpoint. */
    static final class Receiver {
        private int channels;
        private volatile long lastStatusNs;

        void onStatus() {
            lastStatusNs = System.nanoTime();
        }
    }
}
