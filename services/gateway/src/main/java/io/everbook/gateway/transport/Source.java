package io.everbook.gateway.transport;

import io.everbook.gateway.proxy.TrustedProxies;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AttributeKey;

import java.net.InetAddress;

/**
 * The real address of a connection, and its standing under the connection limits. An HTTP proxy uses one connection for
 * many customers, so the address can change with each request. It is used only by the gateway's thread.
 */
public final class Source {
    private static final AttributeKey<Source> KEY = AttributeKey.valueOf(Source.class, "source");

    private final ConnectionLimits.Place place;
    private final String peer;
    /** Null unless the peer may forward requests. */
    private final TrustedProxies proxies;
    private String address;

    private Source(final ConnectionLimits.Place place, final String peer, final TrustedProxies proxies) {
        this.place = place;
        this.peer = peer;
        this.proxies = proxies;
        address = peer;
    }

    static void attach(
        final Channel channel, final ConnectionLimits.Place place, final String peer, final TrustedProxies proxies) {
        channel.attr(KEY).set(new Source(place, peer, proxies));
        if (proxies == null) {
            place.countFor(peer);
        }
    }

    /** {@return the source of a connection that the listeners have accepted} */
    public static Source of(final Channel channel) {
        return channel.attr(KEY).get();
    }

    /** {@return the IP address of the customer that is being served} */
    public String address() {
        return address;
    }

    /** {@return the sender of a request with these headers, or null if a proxy's entry is invalid} */
    public String senderOf(final HttpHeaders headers) {
        if (proxies == null || !TrustedProxies.isForwarded(headers)) {
            return peer;
        }
        final InetAddress customer = proxies.customer(headers);
        return customer == null ? null : customer.getHostAddress();
    }

    /** {@return the error message for a request that has no sender} */
    public String senderFault() {
        return proxies.fault();
    }

    /** Counts a proxy's connection for the sender of a request or WebSocket upgrade. */
    public void beginRequest(final String sender) {
        if (proxies != null) {
            address = sender;
            place.countFor(sender);
        }
    }

    /** Stops counting a proxy's connection for the last sender. */
    public void endRequest() {
        if (proxies != null) {
            address = peer;
            place.release();
        }
    }

    /** {@return whether the connection exceeds a limit, and is open only briefly so that it can cancel orders} */
    public boolean isOverLimit() {
        return place.isInReserve();
    }

    /** Keeps the connection open if only its address has too many. The caller must bound such connections. */
    public void waiveAddressLimit() {
        place.waiveAddressLimit();
    }
}
