package io.everbook.site.validation;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.everbook.client.connection.ConnectionToken;
import org.agrona.collections.Long2ObjectHashMap;

import java.net.InetAddress;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Who may speak for which connection to the cluster. Aeron takes a message for the connection that it names, whoever
 * sends it, and connections are numbered one by one: a stranger who has never logged on could speak as the operator.
 *
 * <p>A connection belongs to the image by which it logged on. A new leader has heard none of its clients; there it
 * belongs to the first image that shows its {@link ConnectionToken} from the address of its response channel. For a
 * client without a token, the address alone decides. All loopback addresses count as one.
 *
 * <p>Updated by the consensus module's thread and read by the driver's.
 */
public final class ConnectionOwners {
    /** For a port that no cluster listens to. */
    static final ConnectionOwners ANYBODY = new ConnectionOwners(null);

    private volatile Long2ObjectHashMap<Speaker> all;
    private Predicate<byte[]> isSite = credentials -> false;
    private LogonBudget logons;

    /**
     * Creates them for a site: nobody may speak yet.
     */
    public ConnectionOwners() {
        this(new Long2ObjectHashMap<>());
    }

    private ConnectionOwners(final Long2ObjectHashMap<Speaker> all) {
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
        private final String alias;
        private boolean isHeard;
        private int image;
        /** The number of an image is no secret to who reads along. */
        private InetAddress heardFrom;

        /** A null address allows any. */
        Speaker(final InetAddress address, final String alias) {
            this.address = address;
            this.alias = alias;
        }

        Speaker(final int image) {
            this(null, "");
            isHeard = true;
            this.image = image;
        }

        boolean is(final int session, final InetAddress source, final long token) {
            if (!isHeard && isAt(source) && accepts(token)) {
                isHeard = true;
                image = session;
            }
            if (isHeard && image == session && heardFrom == null) {
                heardFrom = source;
            }
            return isHeard && image == session && heardFrom.equals(source);
        }

        private boolean accepts(final long token) {
            return !alias.startsWith(ConnectionToken.ALIAS_PREFIX) || alias.equals(ConnectionToken.aliasOf(token));
        }

        private boolean isAt(final InetAddress source) {
            return address == null || address.equals(source)
                || address.isLoopbackAddress() && source.isLoopbackAddress();
        }
    }

    /**
     * Sets the rules for logons, before the driver starts.
     *
     * @param isClusterSecret  recognises the credentials of a site.
     * @param sessionTimeoutNs how long Aeron keeps a logon whose sender does not listen.
     */
    public void guard(final Predicate<byte[]> isClusterSecret, final long sessionTimeoutNs) {
        isSite = isClusterSecret;
        logons = LogonBudget.ofProcess(sessionTimeoutNs);
    }

    boolean isSite(final byte[] credentials) {
        return isSite.test(credentials);
    }

    boolean mayLogOn(final InetAddress source, final long nowNs) {
        return logons == null || logons.take(source, nowNs);
    }

    /**
     * A term begins, which this site leads.
     *
     * @param channels the response channel of each connection.
     */
    public void begin(final Map<Long, String> channels) {
        final Long2ObjectHashMap<Speaker> next = new Long2ObjectHashMap<>();
        channels.forEach((connection, channel) -> {
            final ChannelUri uri = ChannelUri.parse(channel);
            next.put(connection.longValue(),
                new Speaker(ResponseChannels.address(uri), uri.get(CommonContext.ALIAS_PARAM_NAME, "")));
        });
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
        next.put(connection, image == null ? new Speaker(null, "") : new Speaker(image));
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
    Verdict judge(final long connection, final int image, final InetAddress source, final long token) {
        final Long2ObjectHashMap<Speaker> known = all;
        if (known == null) {
            return Verdict.OWN;
        }
        final Speaker speaker = known.get(connection);
        return speaker == null ? Verdict.NOBODYS : speaker.is(image, source, token) ? Verdict.OWN : Verdict.FOREIGN;
    }
}
