/**
 * Support for the tests of all modules: the suites and their sizes, free ports, and timing reports.
 */
package io.everbook.testing;
