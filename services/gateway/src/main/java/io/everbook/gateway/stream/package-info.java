/**
 * Delivers the same WebSocket messages to many connections.
 */
package io.everbook.gateway.stream;
