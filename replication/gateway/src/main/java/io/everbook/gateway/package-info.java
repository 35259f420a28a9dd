/**
 * Doors for everybody who doesn't link the client: FIX 4.4, and JSON over HTTP and WebSocket. Begin with
 * {@link io.everbook.gateway.Gateway}.
 */
package io.everbook.gateway;
