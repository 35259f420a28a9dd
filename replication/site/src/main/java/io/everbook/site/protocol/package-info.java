/**
 * The protocol that Everbook adds above Aeron Cluster: roles, generations, the promotion right, the list of sites, cold
 * starts, admission and hand-over. {@link io.everbook.site.protocol.SiteProtocol} is its state machine.
 *
 * <p>Nothing here reads a clock, a file or a socket, or starts a thread. Sites and the simulator run the same code
 * through {@link io.everbook.site.protocol.Ports}. The manual's page {@code protocol.md} has the safety argument. This
 * package is internal and may change between releases.
 */
package io.everbook.site.protocol;
