/**
 * Interprets order events for the feeds, the outcome store, the embedded exchange and the gateway. It is internal.
 */
package io.everbook.orders;
