/**
 * Generates order flow for runs on real sites, and records its events.
 */
package io.everbook.testkit.flow;
