/** Reads CSV files, such as recorded orders and holdings. */
package io.everbook.cli.csv;
