/**
 * Writes, reads, verifies and archives the journal, which is a Chronicle Queue of commands and their events. To read
 * one, start with {@link io.everbook.journal.Journals} or {@link io.everbook.journal.RegisteredReaders}.
 */
package io.everbook.journal;
