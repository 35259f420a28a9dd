/** Measures the history writer, and pages from small and large history tables. */
package io.everbook.testkit.bench.history;
