package io.everbook.site.validation;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * Who sent so many malformed packets that no more of them are looked at for the rest of a second.
 *
 * <p>A driver takes one packet of a port in each of its turns, and looks after all streams in between. Whoever sends
 * faster than that would fill the port's buffer, and others' packets would wait in it or be lost. To throw one away
 * takes a fraction of a turn. Senders are told apart by address and port, and ordinary ones send no malformed packet.
 * Where two meet in one place, the newer takes it. Used by the driver's thread; allocates nothing.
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
