package io.everbook.site.state;

import java.net.InetSocketAddress;

/**
 * The stream on which a client connection receives responses.
 *
 * @param endpoint of the client's media driver.
 * @param alias the alias of the client's token, which selects its return path; otherwise empty.
 * @param isPreconnected whether the client is known to keep an ingress stream to every member.
 * @param hostBit the single bit that stands for the client's host on every member.
 */
public record ClientStream(
    long connection, InetSocketAddress endpoint, int stream, String alias, boolean isPreconnected, long hostBit) {
}
