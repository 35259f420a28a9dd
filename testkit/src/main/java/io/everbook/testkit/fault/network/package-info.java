/**
 * A simulated network on one machine. Each host is a network namespace, and a relay drops, delays, duplicates, reorders
 * and throttles packets according to a seed.
 */
package io.everbook.testkit.fault.network;
