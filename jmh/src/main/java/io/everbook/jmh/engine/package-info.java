/**
 * Benchmarks of the matching engine and of other engines. Each runs in its own JVM on the same messages, and its output
 * is verified before its results are used.
 */
package io.everbook.jmh.engine;
