/** Account statements and reconciliation, derived from snapshots and the journal. */
package io.everbook.cli.money;
