package io.everbook.api;

/**
 * The level of durability that an embedded exchange reaches before it acknowledges a command.
 */
public enum Durability {
    /**
     * The record has been written to the journal's memory-mapped file, and is therefore in the operating system's page
     * cache. It survives a crash of the process, including {@code kill -9}. After a power failure or an operating
     * system crash, acknowledged commands that the operating system had not yet written to disk may be lost (on Linux,
     * about the last 30 seconds). The remaining records are a prefix of the journal without gaps.
     */
    PROCESS,
    /**
     * The record has been synced to disk (fsync) in a group commit. The thread that submits or polls calls the
     * listeners after the sync has succeeded. The record also survives a power failure, provided that the disk honours
     * the sync. It does not survive the loss of the disk.
     */
    DISK
}
