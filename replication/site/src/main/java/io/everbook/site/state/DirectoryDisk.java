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
import java.util.UUID;

/**
 * The state machine's view of the site's directory.
 *
 * <p>It recognises a copy by the change time of a file that every start writes again. No tool that copies files can
 * preserve that time. A snapshot of the whole volume does preserve it, and is not recognised.
 */
public final class DirectoryDisk implements Ports.Disk {
    private static final String ANCHOR = "original.anchor";
    private static final String ORIGINAL = "original";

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
        final String recorded = read(ORIGINAL);
        return !recorded.isEmpty() && !recorded.equals(changeTime());
    }

    /** Without the record the directory counts as the original, so a crash at any point here is harmless. */
    @Override
    public void claim() {
        write(ORIGINAL, "");
        try {
            AtomicFiles.force(Files.writeString(root.resolve(ANCHOR), UUID.randomUUID() + "\n"));
        } catch (final IOException ex) {
            throw new EverbookException("cannot write " + root.resolve(ANCHOR) + ": " + ex, ex);
        }
        write(ORIGINAL, changeTime());
    }

    @Override
    public boolean hasLog() {
        return !directory.isFresh();
    }

    @Override
    public void useLogOf(final int generation) {
        directory.useLogOf(generation);
    }

    private String changeTime() {
        try {
            return Files.getAttribute(root.resolve(ANCHOR), "unix:ctime").toString();
        } catch (final NoSuchFileException missing) {
            return "";
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + root.resolve(ANCHOR) + ": " + ex, ex);
        }
    }
}
