/**
 * Benchmarks of the FIX and JSON gateway.
 */
package io.everbook.testkit.bench.gateway;
