/**
 * Checks that the cost of a command does not grow with the size of the exchange.
 */
package io.everbook.testkit.bench.scale;
