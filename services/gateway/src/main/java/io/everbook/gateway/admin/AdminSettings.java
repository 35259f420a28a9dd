package io.everbook.gateway.admin;

import java.net.InetSocketAddress;

/**
 * The settings of the administration endpoint.
 *
 * @param session the session with the role ENROL that sends its commands.
 */
public record AdminSettings(InetSocketAddress address, int session, AdminTokens tokens) {
}
