package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.gateway.proxy.ForwardingHeader;
import io.everbook.gateway.proxy.TrustedProxies;

import java.time.Duration;
import java.util.List;

/**
 * The settings of a {@link Gateway} that runs behind a load balancer. A setter throws an {@link EverbookException} if
 * its value is invalid. This class is not thread safe, and must not be changed after the gateway has been launched.
 */
public final class LoadBalancerSettings {
    private static final Duration DRAIN_MAX = Duration.ofHours(1);

    TrustedProxies proxies = new TrustedProxies(List.of());
    ForwardingHeader header = ForwardingHeader.X_FORWARDED_FOR;
    int skippedEntries;
    boolean hasFixHeader;
    boolean hasJsonHeader;
    boolean hasBinaryHeader;
    Duration drainDelay = Duration.ZERO;
    Duration drainTimeout = Duration.ofSeconds(10);

    /** Creates the default settings, which trust no proxy. */
    public LoadBalancerSettings() {
    }

    /**
     * Sets the proxies that may state a customer's address, by an HTTP header or by the PROXY protocol.
     *
     * @param networks IP addresses, or networks such as {@code 10.9.1.0/24}.
     * @return this.
     */
    public LoadBalancerSettings trustedProxies(final String... networks) {
        proxies = new TrustedProxies(List.of(networks)).writing(header, skippedEntries);
        return this;
    }

    /**
     * Sets where the trusted HTTP proxies state a customer's address. No other header is read.
     *
     * @param name {@code X-Forwarded-For}, which is the default, or {@code Forwarded} for RFC 7239.
     * @param skipEntries the number of entries that the proxies always append after the customer's address; the default
     *     is 0. A number that is too high lets customers choose their address.
     * @return this.
     */
    public LoadBalancerSettings proxyHeader(final String name, final int skipEntries) {
        GatewayConfig.require(skipEntries >= 0, "proxy.skipEntries=" + skipEntries + " must not be negative");
        header = ForwardingHeader.named(name);
        skippedEntries = skipEntries;
        proxies = proxies.writing(header, skippedEntries);
        return this;
    }

    /**
     * Sets whether a trusted proxy's FIX connections must begin with a PROXY protocol header, version 1 or 2.
     *
     * @param isRequired the default is false.
     * @return this.
     */
    public LoadBalancerSettings fixProxyProtocol(final boolean isRequired) {
        hasFixHeader = isRequired;
        return this;
    }

    /**
     * Sets whether a trusted proxy's JSON connections must begin with a PROXY protocol header, version 1 or 2.
     *
     * @param isRequired the default is false.
     * @return this.
     */
    public LoadBalancerSettings jsonProxyProtocol(final boolean isRequired) {
        hasJsonHeader = isRequired;
        return this;
    }

    /**
     * Sets whether the trusted proxies send the PROXY protocol to the two binary ports. The default is false.
     *
     * @param isRequired whether their connections must begin with its header.
     * @return these settings.
     */
    public LoadBalancerSettings binaryProxyProtocol(final boolean isRequired) {
        hasBinaryHeader = isRequired;
        return this;
    }

    /**
     * Sets how long {@link Gateway#drain()} keeps serving after the health check has begun to fail.
     *
     * @param delay the time that the load balancer needs to notice, up to an hour; the default is zero.
     * @return this.
     */
    public LoadBalancerSettings drainDelay(final Duration delay) {
        drainDelay = checked("gateway.drainDelaySeconds", delay);
        return this;
    }

    /**
     * Sets how long {@link Gateway#drain()} waits for requests in flight after the delay.
     *
     * @param timeout up to an hour; the default is 10 seconds.
     * @return this.
     */
    public LoadBalancerSettings drainTimeout(final Duration timeout) {
        drainTimeout = checked("gateway.drainTimeoutSeconds", timeout);
        return this;
    }

    private static Duration checked(final String key, final Duration time) {
        GatewayConfig.require(!time.isNegative() && time.compareTo(DRAIN_MAX) <= 0,
            key + "=" + time.toSeconds() + " must be from 0 to " + DRAIN_MAX.toSeconds());
        return time;
    }

    void check() {
        GatewayConfig.require(!proxies.isEmpty() || header == ForwardingHeader.X_FORWARDED_FOR && skippedEntries == 0,
            "proxy.header and proxy.skipEntries need the proxies' addresses in proxy.trusted");
        GatewayConfig.require(!proxies.isEmpty() || !hasFixHeader && !hasJsonHeader && !hasBinaryHeader,
            (hasFixHeader ? "fix" : hasJsonHeader ? "json" : "binary")
                + ".proxyProtocol=true needs the proxies' addresses in proxy.trusted");
    }
}
