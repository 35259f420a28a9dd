/**
 * Interprets order events for the feeds, the outcome store, the gateway and the futures of commands. It is internal.
 */
package io.everbook.orders;
