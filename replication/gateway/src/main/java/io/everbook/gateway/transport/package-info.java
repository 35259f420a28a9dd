/**
 * What both doors need: ports, limits of connections, TLS, and customers' keys.
 */
package io.everbook.gateway.transport;
