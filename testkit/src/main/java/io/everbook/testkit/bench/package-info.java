/**
 * The {@code bench} command. Each group of benchmarks has its own sub-package.
 */
package io.everbook.testkit.bench;
