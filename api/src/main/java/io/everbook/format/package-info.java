/** Converts journal records to and from the compact formats of files and live readers. This package is internal. */
package io.everbook.format;
