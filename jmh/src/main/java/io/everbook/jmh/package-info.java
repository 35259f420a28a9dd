/**
 * The JMH benchmarks, which {@code java -jar jmh/target/benchmarks.jar} lists and runs.
 */
package io.everbook.jmh;
