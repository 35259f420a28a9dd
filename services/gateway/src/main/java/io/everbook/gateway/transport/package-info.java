/**
 * The transport layer that FIX and JSON share: listening sockets, connection limits, TLS and authentication.
 */
package io.everbook.gateway.transport;
