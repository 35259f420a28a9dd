/**
 * Measures how long a snapshot pauses matching.
 */
package io.everbook.testkit.bench.snapshot;
