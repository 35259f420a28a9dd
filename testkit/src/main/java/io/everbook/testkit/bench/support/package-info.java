/**
 * The command script, timing and reporting code that several benchmarks share.
 */
package io.everbook.testkit.bench.support;
