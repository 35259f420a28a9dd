package io.everbook.files;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Keeps the machine's other users out of directories that hold orders, trades or credentials. This class is stateless.
 */
public final class PrivateDirectories {
    private PrivateDirectories() {
    }

    /**
     * Creates a directory and its missing parents for the owner only. An existing directory keeps its permissions.
     *
     * @throws IOException if it cannot be created.
     */
    public static Path create(final Path directory) throws IOException {
        return hasPermissions(directory)
            ? Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
            : Files.createDirectories(directory);
    }

    /**
     * Removes read-only access to a media driver's directory, whose buffers hold every message. A client of the driver
     * needs write access, so users with whom the umask shares the driver keep their access.
     *
     * @param directory of a driver that has just started.
     * @throws EverbookException if the permissions cannot be changed.
     */
    public static void restrict(final Path directory) {
        try {
            if (hasPermissions(directory)) {
                final String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(
                    "rwx" + ifWritable(mode.substring(3, 6)) + ifWritable(mode.substring(6))));
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot restrict the permissions of " + directory + ": " + ex, ex);
        }
    }

    private static String ifWritable(final String permissions) {
        return permissions.contains("w") ? permissions : "---";
    }

    private static boolean hasPermissions(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
