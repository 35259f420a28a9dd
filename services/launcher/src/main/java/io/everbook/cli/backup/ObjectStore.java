package io.everbook.cli.backup;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The target of a backup: named objects that are written once. Reads and listings must show every finished write.
 * Every method blocks, and throws an {@link io.everbook.api.EverbookException} if the target fails. Several
 * threads may read at the same time.
 */
public interface ObjectStore {
    /**
     * The result of a deletion.
     *
     * @param isGone whether listings no longer show the object.
     * @param freedBytes the space that the target has released.
     * @param obstacle why the target still stores the object or a version of it, or null if it does not.
     */
    record Deletion(boolean isGone, long freedBytes, String obstacle) {
    }

    /**
     * Stores an object atomically and durably, unless one of that name exists. Of two simultaneous writes either may
     * remain, so writers whose contents for a name can conflict must first agree on one.
     *
     * @param name the object's name, with at most one slash.
     * @return false if the object existed, in which case it is unchanged.
     */
    boolean create(String name, byte[] content);

    /**
     * Reads an object.
     *
     * @return its bytes, or null if it does not exist.
     */
    byte[] read(String name);

    /**
     * Reads and parses an object. A target that keeps versions returns the newest one that the parser accepts.
     *
     * @param <T> the type of the result.
     * @param parser throws an {@link io.everbook.api.EverbookException} if the bytes are damaged.
     * @return the parser's result, or null if the object does not exist.
     */
    default <T> T read(final String name, final Function<byte[], T> parser) {
        final byte[] content = read(name);
        return content == null ? null : parser.apply(content);
    }

    /**
     * Lists a folder.
     *
     * @param folder the part of the names before the slash.
     * @return the full names, in any order.
     */
    List<String> list(String folder);

    /** Deletes an object with all its versions, if it exists and is not locked. */
    Deletion delete(String name);

    /**
     * Returns the target as a restore sees it, with the objects that were deleted or overwritten if it keeps versions.
     *
     * @param warnings receives a message if such an object is used, or if versions cannot be listed.
     */
    default ObjectStore withVersions(final Consumer<String> warnings) {
        return this;
    }

    /** {@return the fingerprint of the key that encrypts the objects, or null if they are not encrypted} */
    default String keyId() {
        return null;
    }
}
