/**
 * The deterministic simulator behind {@code everbook verify --simulate}. One run executes the production state machine,
 * engine and client on one thread, against a simulated clock, network, disks and consensus log. A
 * {@code Schedule} decides everything that happens in it.
 */
package io.everbook.testkit.verify.simulation;
