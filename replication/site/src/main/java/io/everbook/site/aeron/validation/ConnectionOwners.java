package io.everbook.site.aeron.validation;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.everbook.client.connection.ConnectionToken;
import org.agrona.collections.Long2ObjectHashMap;

import java.net.InetAddress;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Tracks which sender owns each cluster connection. Aeron accepts a message for any connection id from any sender, and
 * the ids are sequential, so an unauthenticated sender could otherwise act as the operator.
 *
 * <p>A connection belongs to the image on which it logged on. A new leader has not seen those logons, so it assigns a
 * connection to the first image that presents its {@link ConnectionToken} from the address of its response channel. For
 * a client without a token, only the address is checked. All loopback addresses count as one. A client behind NAT
 * sends from another address, and is recognised by its token if it has a {@linkplain RelayRoutes route}.
 *
 * <p>Only a message of the leader's own term counts for that. If a leader is elected again, a client that has missed
 * the term between still sends on its old image, and changes to a new one when it learns of the new term.
 *
 * <p>Updated by the consensus module's thread and read by the driver's receiver.
 */
public final class ConnectionOwners {
    /** For a port that no cluster listens to. */
    static final ConnectionOwners ANYBODY = new ConnectionOwners(null);

    private final RelayRoutes routes = new RelayRoutes();
    private volatile Long2ObjectHashMap<Owner> all;
    private Predicate<byte[]> isSite = credentials -> false;
    private LogonBudget logons;
    private volatile long term;

    /** Creates the table for a site, without any owners. */
    public ConnectionOwners() {
        this(new Long2ObjectHashMap<>());
    }

    private ConnectionOwners(final Long2ObjectHashMap<Owner> all) {
        this.all = all;
    }

    /** The result of checking a message. */
    enum Verdict {
        /** The message comes from the connection's owner. */
        OWN,
        /** It names a connection that is not open here, or not in its term. */
        NOBODYS,
        /** The message names another client's connection. */
        FOREIGN
    }

    /** The owner of one connection. */
    private final class Owner {
        private final InetAddress address;
        private final String alias;
        private boolean hasReceived;
        private int image;
        /** The address is also checked, because an eavesdropper can learn the image's session id. */
        private InetAddress receivedFrom;

        /** A null address allows any. */
        Owner(final InetAddress address, final String alias) {
            this.address = address;
            this.alias = alias;
        }

        Owner(final int image) {
            this(null, "");
            hasReceived = true;
            this.image = image;
        }

        /** Whether no image has claimed the connection yet, and this sender may. */
        boolean isOpenTo(final InetAddress source, final long token) {
            return !hasReceived && (isAt(source) || routes.find(alias) != null) && accepts(token);
        }

        boolean is(final int session, final InetAddress source, final long token) {
            if (isOpenTo(source, token)) {
                hasReceived = true;
                image = session;
            }
            if (hasReceived && image == session && receivedFrom == null) {
                receivedFrom = source;
            }
            return hasReceived && image == session && receivedFrom.equals(source);
        }

        private boolean accepts(final long token) {
            return !alias.startsWith(ConnectionToken.ALIAS_PREFIX) || alias.equals(ConnectionToken.aliasOf(token));
        }

        private boolean isAt(final InetAddress source) {
            return address == null || isSame(address, source);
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

    /** {@return the routes to the site's clients behind NAT} */
    public RelayRoutes routes() {
        return routes;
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
    public void begin(final long termId, final Map<Long, String> channels) {
        term = termId;
        final Long2ObjectHashMap<Owner> next = new Long2ObjectHashMap<>();
        channels.forEach((connection, channel) -> {
            final ChannelUri uri = ChannelUri.parse(channel);
            next.put(connection.longValue(),
                new Owner(ResponseChannels.address(uri), uri.get(CommonContext.ALIAS_PARAM_NAME, "")));
        });
        all = next;
    }

    /**
     * A connection is about to be opened.
     *
     * @param image the session of the stream by which it logged on; null if that is not known.
     */
    public void open(final long connection, final Integer image) {
        final Long2ObjectHashMap<Owner> next = new Long2ObjectHashMap<>(all);
        next.put(connection, image == null ? new Owner(null, "") : new Owner(image));
        all = next;
    }

    /**
     * Removes closed connections.
     *
     * @param isOpen whether a connection is still there.
     */
    public void keep(final LongPredicate isOpen) {
        final Long2ObjectHashMap<Owner> next = new Long2ObjectHashMap<>(all);
        next.keySet().removeIf(connection -> !isOpen.test(connection));
        all = next;
    }

    /** {@return the number of tracked connections} */
    public int size() {
        return all.size();
    }

    /**
     * Tests whether a client sends from an address: that of its response channel, of its NAT, or of its messages.
     * Called by the driver's receiver.
     */
    public boolean sendsFrom(
        final long connection, final InetAddress responses, final String alias, final InetAddress source) {
        final Owner owner = all.get(connection);
        final RelayRoutes.Route route = routes.find(alias);
        return isSame(responses, source) || route != null && route.isAt(source)
            || owner != null && source.equals(owner.receivedFrom);
    }

    private static boolean isSame(final InetAddress one, final InetAddress other) {
        return one.equals(other) || one.isLoopbackAddress() && other.isLoopbackAddress();
    }

    /** Checks whether an image may send on a connection. */
    Verdict check(
        final long connection, final long termId, final int image, final InetAddress source, final long token) {
        final Long2ObjectHashMap<Owner> known = all;
        if (known == null) {
            return Verdict.OWN;
        }
        final Owner owner = known.get(connection);
        if (owner == null || termId != term && owner.address != null && owner.isOpenTo(source, token)) {
            return Verdict.NOBODYS;
        }
        return owner.is(image, source, token) ? Verdict.OWN : Verdict.FOREIGN;
    }
}
