package io.everbook.site.aeron.validation;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * Ignores a sender for the rest of a second after it has sent too many malformed packets.
 *
 * <p>The driver receives one packet per port in each duty cycle, so a faster sender would fill the socket buffer and
 * delay or displace other packets. Discarding a packet takes only a fraction of a duty cycle. Senders are identified by
 * address and port, and on a hash collision the newer sender takes the slot. Used by the driver's receiver; it does not
 * allocate.
 */
final class MalformedSenderFilter {
    private static final int PLACES = 1_024;
    private static final int TOLERATED = 16;
    private static final long IGNORED_NS = TimeUnit.SECONDS.toNanos(1);

    private final long[] senders = new long[PLACES];
    private final long[] sinceNs = new long[PLACES];
    private final int[] malformed = new int[PLACES];

    /** A malformed packet came. */
    void add(final InetSocketAddress source, final long nowNs) {
        final long sender = sender(source);
        final int place = place(sender);
        if (senders[place] != sender || nowNs - sinceNs[place] >= IGNORED_NS) {
            senders[place] = sender;
            sinceNs[place] = nowNs;
            malformed[place] = 0;
        }
        malformed[place]++;
    }

    /** Whether a sender's packets are to be thrown away. */
    boolean isIgnored(final InetSocketAddress source, final long nowNs) {
        final long sender = sender(source);
        final int place = place(sender);
        return malformed[place] >= TOLERATED && senders[place] == sender && nowNs - sinceNs[place] < IGNORED_NS;
    }

    private static long sender(final InetSocketAddress source) {
        return (long) source.getAddress().hashCode() << Short.SIZE | source.getPort();
    }

    private static int place(final long sender) {
        return (int) (sender ^ sender >>> Short.SIZE) & PLACES - 1;
    }
}
