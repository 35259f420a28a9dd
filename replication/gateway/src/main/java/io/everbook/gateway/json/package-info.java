/**
 * JSON over HTTP and WebSocket, in the shapes that Binance publishes for its spot market.
 */
package io.everbook.gateway.json;
