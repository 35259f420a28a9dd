package io.everbook.publish;

import io.everbook.api.internal.IpSyntax;
import io.everbook.client.connection.HostNames;
import io.everbook.client.connection.Mtu;
import io.everbook.client.connection.ReturnPath;
import io.everbook.site.IpEndpoint;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * The settings with which a subscriber connects to a site's readers: over IPC if it shares their media driver, and
 * otherwise over UDP.
 *
 * @param aeronDirectory the media driver's directory: the readers' driver for IPC, any local driver for UDP.
 * @param localAddress the IP address at which this machine receives data, or null for IPC.
 * @param live the address:port of live market data, or null for IPC.
 * @param requests the address:port for retransmission, snapshot and drop copy requests, or null for IPC.
 * @param credentials encoded {@link io.everbook.client.Credentials}; empty for market data.
 */
public record SubscriberConfig(
    String aeronDirectory, String localAddress, String live, String requests, byte[] credentials) {
    private static final byte[] NONE = new byte[0];

    /**
     * Creates settings for IPC through the readers' media driver.
     *
     * @param aeronDirectory the directory of that driver.
     * @return the settings, without credentials.
     */
    public static SubscriberConfig ipc(final String aeronDirectory) {
        return new SubscriberConfig(aeronDirectory, null, null, null, NONE);
    }

    /**
     * Creates settings for UDP.
     *
     * @param aeronDirectory the directory of a media driver on this machine.
     * @param localAddress IP address of this machine.
     * @param live the address:port of live market data.
     * @param requests the address:port for retransmission, snapshot and drop copy requests.
     * @return the settings, without credentials.
     */
    public static SubscriberConfig udp(
        final String aeronDirectory, final String localAddress, final String live, final String requests) {
        IpEndpoint.check("live", live);
        IpEndpoint.check("requests", requests);
        return new SubscriberConfig(aeronDirectory, IpSyntax.bracketed(localAddress), live, requests, NONE);
    }

    /**
     * Adds a participant's credentials.
     *
     * @param newCredentials encoded {@link io.everbook.client.Credentials}.
     * @return a copy of these settings with the credentials.
     */
    public SubscriberConfig as(final byte[] newCredentials) {
        return new SubscriberConfig(aeronDirectory, localAddress, live, requests, newCredentials);
    }

    boolean isIpc() {
        return requests == null;
    }

    /**
     * The subscription is untethered, so a stalled subscriber does not block the publisher. It is also unreliable, so a
     * lost packet does not delay later ones; the receiver requests it itself.
     */
    String liveChannel() {
        return isIpc() ? "aeron:ipc?tether=false"
            : "aeron:udp?endpoint=" + HostNames.SYSTEM.require(localAddress) + ":0|control=" + live
                + "|control-mode=dynamic|reliable=false|tether=false";
    }

    String requestChannel() {
        return isIpc() ? "aeron:ipc?term-length=64k"
            : "aeron:udp?endpoint=" + requests + "|term-length=64k" + Mtu.SMALL_PARAMETER;
    }

    /** Returns null for IPC. Waits for the first lookup of each host name. */
    ReturnPath returnPath() {
        if (isIpc()) {
            return null;
        }
        HostNames.SYSTEM.await(Stream.of(live, requests).filter(Objects::nonNull));
        return new ReturnPath(localAddress);
    }
}
