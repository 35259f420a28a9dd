/**
 * The JSON API over HTTP and WebSocket, which follows the formats of Binance's spot API.
 */
package io.everbook.gateway.json;
