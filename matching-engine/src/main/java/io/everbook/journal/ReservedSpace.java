package io.everbook.journal;

import io.everbook.api.internal.Internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Holds disk space in a file of length 0, so that neither creating nor copying the file writes any data. Stateless.
 *
 * @hidden
 */
@Internal
public final class ReservedSpace {
    private ReservedSpace() {
    }

    /**
     * Creates the file. It holds no space on a file system without preallocation.
     *
     * @param file the file, whose deletion releases the space.
     * @param bytes the space, in whole mebibytes.
     * @throws IOException if the disk is full; the file may then hold a part of the space.
     */
    public static void allocate(final Path file, final long bytes) throws IOException {
        try (PreparedSpace space = new PreparedSpace()) {
            space.file(Files.write(file, new byte[0]).toFile(), 0);
            space.cover(bytes - PreparedSpace.MARGIN);
        }
    }
}
