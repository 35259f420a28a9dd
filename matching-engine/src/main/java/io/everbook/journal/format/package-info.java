/** Converts journal records to and from the compact formats in which files store them. This package is internal. */
package io.everbook.journal.format;
