/**
 * Delivers the same messages to many connections.
 */
package io.everbook.gateway.stream;
