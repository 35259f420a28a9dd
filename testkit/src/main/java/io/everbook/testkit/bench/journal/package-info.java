/**
 * Benchmarks of the journal, the outcome store and start-up.
 */
package io.everbook.testkit.bench.journal;
