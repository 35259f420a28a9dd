package io.everbook.site.driver;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * When those that receive this site's streams gave their last sign of life, by endpoint. The driver's thread writes,
 * any thread reads.
 */
public final class ReceiverLiveness {
    private final Map<String, Receiver> receivers = new ConcurrentHashMap<>();

    /** A channel to an endpoint is opened, be it one of several. */
    Receiver opened(final String endpoint) {
        final Receiver receiver = receivers.computeIfAbsent(endpoint, missing -> new Receiver());
        receiver.channels++;
        return receiver;
    }

    void closed(final String endpoint) {
        receivers.computeIfPresent(endpoint, (key, receiver) -> --receiver.channels == 0 ? null : receiver);
    }

    /**
     * When the receiver at an endpoint was heard last.
     *
     * @return by {@link System#nanoTime()}, 0 for never.
     */
    public long heardNs(final String endpoint) {
        final Receiver receiver = receivers.get(endpoint);
        return receiver == null ? 0 : receiver.heardNs;
    }

    /** Whoever listens at an endpoint. */
    static final class Receiver {
        private int channels;
        private volatile long heardNs;

        void heard() {
            heardNs = System.nanoTime();
        }
    }
}
