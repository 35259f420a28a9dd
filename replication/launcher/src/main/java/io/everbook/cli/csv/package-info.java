/**
 * Reads CSV files of recorded orders for {@code everbook serve} and for the test kit.
 */
package io.everbook.cli.csv;
