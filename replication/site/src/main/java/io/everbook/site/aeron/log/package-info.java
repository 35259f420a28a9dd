/**
 * The Raft log in Aeron's archive: its recording, snapshots, purging and repair.
 */
package io.everbook.site.aeron.log;
