/**
 * Publishes market data, drop copy and outcomes from a journal over Aeron, and provides the matching subscribers.
 * {@link io.everbook.publish.Readers} runs the publishing side.
 */
package io.everbook.publish;
