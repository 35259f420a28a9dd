package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.io.File;

/**
 * Enforces the free space floor of the journal's disk. A write to a mapped file would report a full disk too late,
 * after records have been acknowledged.
 */
final class FreeSpace {
    private final File directory;
    private final long floor;

    FreeSpace(final JournalConfig config) {
        directory = config.directory().toFile();
        floor = config.freeSpaceFloor();
    }

    void require() {
        final long free = directory.getUsableSpace();
        if (free < floor) {
            throw new EverbookException("the disk of " + directory + " has " + free + " bytes free, below the floor of "
                + floor + ": free disk space, then start again");
        }
    }
}
