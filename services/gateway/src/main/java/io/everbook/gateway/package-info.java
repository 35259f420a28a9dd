/**
 * Gateways for customers that do not use the Java client: FIX 4.4, and JSON over HTTP and WebSocket. The entry point is
 * {@link io.everbook.gateway.Gateway}.
 */
package io.everbook.gateway;
