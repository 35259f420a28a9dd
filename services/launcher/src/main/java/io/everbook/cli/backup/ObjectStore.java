package io.everbook.cli.backup;

import java.util.List;

/**
 * The target of a backup: named objects that are written once. Every method blocks, and throws an
 * {@link io.everbook.api.EverbookException} if the target fails.
 */
public interface ObjectStore {
    /**
     * Stores an object atomically and durably, unless one of that name exists.
     *
     * @param name the object's name, with at most one slash.
     * @param content the object's bytes.
     * @return false if the object existed, in which case it is unchanged.
     */
    boolean create(String name, byte[] content);

    /**
     * Reads an object.
     *
     * @param name the object's name.
     * @return its bytes, or null if it does not exist.
     */
    byte[] read(String name);

    /**
     * Lists a folder.
     *
     * @param folder the part of the names before the slash.
     * @return the full names, in any order.
     */
    List<String> list(String folder);

    /**
     * Deletes an object if it exists.
     *
     * @param name the object's name.
     */
    void delete(String name);
}
