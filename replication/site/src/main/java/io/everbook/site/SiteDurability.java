package io.everbook.site;

/**
 * How durable a command is when its session receives the acknowledgement.
 */
public enum SiteDurability {
    /**
     * A majority of the members hold the command in their page caches. It survives a crash or power failure of a
     * minority, provided that no further member fails before the returning member has caught up. It may be lost if a
     * majority loses power at the same time.
     */
    MEMORY_QUORUM(0),
    /**
     * A majority of the members have synced the command to disk (fsync). It survives a simultaneous power failure at
     * all sites, provided that the disks honour fsync.
     */
    DISK_QUORUM(1);

    private final int fileSyncLevel;

    SiteDurability(final int fileSyncLevel) {
        this.fileSyncLevel = fileSyncLevel;
    }

    /**
     * Returns Aeron's file sync level for the archive, its catalogue and the consensus module.
     *
     * @return 0 if data is never synced, or 1 if it is synced before a position advances.
     */
    public int fileSyncLevel() {
        return fileSyncLevel;
    }
}
