/**
 * Runs sites as child processes for tests and benchmarks. The classes here write site configurations, start, suspend,
 * kill and restart the processes, and read their output.
 */
package io.everbook.testkit.process;
