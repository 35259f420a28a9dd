package io.everbook.site.state;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.site.SiteDurability;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.protocol.Ports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The state machine's view of the site's directory.
 *
 * <p>It recognises a copy by the inode numbers of two files that every start replaces. That reveals a restore of
 * which no other site can know, such as that of all sites at once. A snapshot of a whole volume keeps its inodes.
 */
public final class DirectoryDisk implements Ports.Disk {
    private static final String ANCHOR = "original.anchor";
    private static final String INODES = "original.inodes";
    /** Releases up to 0.2.0 record the anchor's change time here. */
    private static final String CHANGE_TIME = "original";

    private final SiteDirectory directory;
    private final Path root;
    private final boolean syncsLog;

    /** The caller holds the directory's lock. */
    public DirectoryDisk(final SiteDirectory directory, final Path root, final SiteDurability durability) {
        this.directory = directory;
        this.root = root;
        syncsLog = durability == SiteDurability.DISK_QUORUM;
    }

    @Override
    public String read(final String name) {
        final String text = SyncedFile.read(root.resolve(name));
        // An empty file is damaged, and must not pass for a missing one.
        return text.isEmpty() && Files.exists(root.resolve(name)) ? "?" : text;
    }

    @Override
    public void write(final String name, final String text) {
        if (text.isEmpty()) {
            SyncedFile.delete(root.resolve(name));
        } else {
            SyncedFile.write(root.resolve(name), text.strip() + "\n");
        }
    }

    /** A copy of a running site may have a journal that is far behind its log, whatever the durability. */
    @Override
    public boolean hasLostUnsyncedLog() {
        return directory.rebootedWithoutStop() && (!syncsLog || directory.ranUnsynced() || isCopy());
    }

    @Override
    public boolean isCopy() {
        final Path record = root.resolve(INODES);
        return Files.exists(record) && !read(INODES).equals(inodesWith(record))
            || Files.exists(root.resolve(CHANGE_TIME))
            && !read(CHANGE_TIME).equals(attribute(root.resolve(ANCHOR), "unix:ctime"));
    }

    /** Without a record the directory counts as the original, so a crash at any point here is harmless. */
    @Override
    public void claim() {
        write(CHANGE_TIME, "");
        write(INODES, "");
        write(ANCHOR, "Delete this file to declare that the directory was restored.");
        try {
            final Path next = Files.writeString(root.resolve(INODES + ".tmp"), "");
            AtomicFiles.commit(Files.writeString(next, inodesWith(next) + "\n"), root.resolve(INODES));
        } catch (final IOException ex) {
            throw new EverbookException("cannot write " + root.resolve(INODES) + ": " + ex, ex);
        }
    }

    @Override
    public boolean hasLog() {
        return !directory.isFresh();
    }

    @Override
    public int logGeneration() {
        return directory.logGeneration();
    }

    @Override
    public void useLogOf(final int generation) {
        directory.useLogOf(generation);
    }

    /** A copy could get one freed inode again by chance, but hardly two. */
    private String inodesWith(final Path record) {
        return attribute(root.resolve(ANCHOR), "unix:ino") + " " + attribute(record, "unix:ino");
    }

    private static String attribute(final Path file, final String name) {
        try {
            return Files.getAttribute(file, name).toString();
        } catch (final NoSuchFileException missing) {
            return "";
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + file + ": " + ex, ex);
        }
    }
}
