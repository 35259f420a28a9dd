package io.everbook.site.lifecycle;

import java.io.File;
import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;

/** Reports a directory's free space to Aeron's archive where the JDK cannot find its file store. Immutable. */
final class DirectorySpace extends FileStore {
    private final File directory;

    DirectorySpace(final File directory) {
        this.directory = directory;
    }

    @Override
    public String name() {
        return directory.getPath();
    }

    @Override
    public String type() {
        return "unknown";
    }

    @Override
    public boolean isReadOnly() {
        return !directory.canWrite();
    }

    @Override
    public long getTotalSpace() {
        return directory.getTotalSpace();
    }

    @Override
    public long getUsableSpace() {
        return directory.getUsableSpace();
    }

    @Override
    public long getUnallocatedSpace() {
        return directory.getFreeSpace();
    }

    @Override
    public boolean supportsFileAttributeView(final Class<? extends FileAttributeView> type) {
        return false;
    }

    @Override
    public boolean supportsFileAttributeView(final String name) {
        return false;
    }

    @Override
    public <V extends FileStoreAttributeView> V getFileStoreAttributeView(final Class<V> type) {
        return null;
    }

    @Override
    public Object getAttribute(final String attribute) {
        throw new UnsupportedOperationException(attribute);
    }
}
