/** Exports old partitions to files, and drops them. */
package io.everbook.history.retention;
