/**
 * Derives the secrets of HMAC keys from master keys that only gateways hold.
 */
package io.everbook.gateway.keys;
