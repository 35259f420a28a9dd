/**
 * The {@code bench} command, and the start-up benchmark, which measures both a cluster and a journal. The other
 * benchmarks are in the sub-packages.
 */
package io.everbook.testkit.bench;
