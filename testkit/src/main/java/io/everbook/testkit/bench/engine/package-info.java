/**
 * Compares the matching engine with other open-source engines.
 */
package io.everbook.testkit.bench.engine;
