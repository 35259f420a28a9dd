/**
 * Measures the ways in which a Java application can submit commands.
 */
package io.everbook.testkit.bench.exchange;
