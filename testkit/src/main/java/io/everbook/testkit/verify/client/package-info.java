/**
 * The clients of a run: sessions with an open-loop order flow, sessions that violate the protocol on purpose, and the
 * operator. They run on their own simulated host, and everything that they send and receive is recorded.
 */
package io.everbook.testkit.verify.client;
