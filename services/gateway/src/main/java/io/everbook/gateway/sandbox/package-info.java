/**
 * A practice exchange behind a gateway, and minimal FIX and WebSocket clients for it. The command {@code serve}, the
 * gateway benchmark and the gateway's tests use them. This package is not part of the stable API.
 */
package io.everbook.gateway.sandbox;
