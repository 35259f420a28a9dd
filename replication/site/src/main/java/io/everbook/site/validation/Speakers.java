package io.everbook.site.validation;

import org.agrona.collections.Long2ObjectHashMap;

import java.net.InetAddress;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * Who may speak for which connection to the cluster. Aeron takes a message for the connection that it names, whoever
 * sends it, and connections are numbered one by one: a stranger who has never logged on could speak as the operator.
 *
 * <p>A connection belongs to the image by which it logged on. A new leader has heard none of its clients; there it
 * belongs to the first image that names it from the address at which the client is answered. Every machine has
 * loopback's addresses to itself, so that they count as one.
 *
 * <p>Told by the consensus module's thread, asked by the driver's; asking allocates nothing.
 */
public final class Speakers {
    /** For a port that no cluster listens to. */
    static final Speakers ANYBODY = new Speakers(null);

    private volatile Long2ObjectHashMap<Speaker> all;

    /**
     * Creates them for a site: nobody may speak yet.
     */
    public Speakers() {
        this(new Long2ObjectHashMap<>());
    }

    private Speakers(final Long2ObjectHashMap<Speaker> all) {
        this.all = all;
    }

    /** The answer to a message. */
    enum Verdict {
        /** It comes from whom it says. */
        OWN,
        /** It names a connection that isn't open here. */
        NOBODYS,
        /** It names the connection of somebody else. */
        FOREIGN
    }

    /** Who speaks for one connection. */
    private static final class Speaker {
        private final InetAddress address;
        private boolean isHeard;
        private int image;
        /** The number of an image is no secret to who reads along. */
        private InetAddress heardFrom;

        /** @param address null: any. */
        Speaker(final InetAddress address) {
            this.address = address;
        }

        Speaker(final int image) {
            this(null);
            isHeard = true;
            this.image = image;
        }

        boolean is(final int session, final InetAddress source) {
            if (!isHeard && isAt(source)) {
                isHeard = true;
                image = session;
            }
            if (isHeard && image == session && heardFrom == null) {
                heardFrom = source;
            }
            return isHeard && image == session && heardFrom.equals(source);
        }

        private boolean isAt(final InetAddress source) {
            return address == null || address.equals(source)
                || address.isLoopbackAddress() && source.isLoopbackAddress();
        }
    }

    /**
     * A term begins, which this site leads.
     *
     * @param addresses at which each connection is answered; null where it names none.
     */
    public void begin(final Map<Long, InetAddress> addresses) {
        final Long2ObjectHashMap<Speaker> next = new Long2ObjectHashMap<>();
        addresses.forEach((connection, address) -> next.put(connection.longValue(), new Speaker(address)));
        all = next;
    }

    /**
     * A connection is about to be opened.
     *
     * @param connection its number.
     * @param image      the session of the stream by which it logged on; null if that isn't known.
     */
    public void open(final long connection, final Integer image) {
        final Long2ObjectHashMap<Speaker> next = new Long2ObjectHashMap<>(all);
        next.put(connection, image == null ? new Speaker(null) : new Speaker(image));
        all = next;
    }

    /**
     * Forgets those that have gone.
     *
     * @param isOpen whether a connection is still there.
     */
    public void keep(final LongPredicate isOpen) {
        final Long2ObjectHashMap<Speaker> next = new Long2ObjectHashMap<>(all);
        next.keySet().removeIf(connection -> !isOpen.test(connection));
        all = next;
    }

    /**
     * How many are known.
     *
     * @return their number.
     */
    public int size() {
        return all.size();
    }

    /** Whether a stream's session may speak for a connection. */
    Verdict judge(final long connection, final int image, final InetAddress source) {
        final Long2ObjectHashMap<Speaker> known = all;
        if (known == null) {
            return Verdict.OWN;
        }
        final Speaker speaker = known.get(connection);
        return speaker == null ? Verdict.NOBODYS : speaker.is(image, source) ? Verdict.OWN : Verdict.FOREIGN;
    }
}
