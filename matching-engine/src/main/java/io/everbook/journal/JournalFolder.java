package io.everbook.journal;

import java.io.File;
import java.io.FileFilter;
import java.io.FilenameFilter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A view of the journal directory that hides foreign files, such as a manual copy of a journal file. At every roll,
 * Chronicle Queue lists all {@code .cq4} files and fails on a name that it cannot parse as a time.
 */
final class JournalFolder extends File {
    private static final long serialVersionUID = 1L;

    private final JournalCycle cycle;

    JournalFolder(final Path directory, final JournalCycle cycle) {
        super(directory.toString());
        this.cycle = cycle;
    }

    private boolean isSeen(final String name) {
        return !name.endsWith(QueueFiles.SUFFIX) || cycle.names(name);
    }

    @Override
    public String[] list() {
        final String[] names = super.list();
        return names == null ? null : Stream.of(names).filter(this::isSeen).toArray(String[]::new);
    }

    @Override
    public String[] list(final FilenameFilter filter) {
        final String[] names = list();
        return names == null ? null
            : Stream.of(names).filter(name -> filter.accept(this, name)).toArray(String[]::new);
    }

    @Override
    public File[] listFiles(final FileFilter filter) {
        final String[] names = list();
        return names == null ? null
            : Stream.of(names).map(name -> new File(this, name)).filter(filter::accept).toArray(File[]::new);
    }

    /** A queue that can be written to keeps the path, and makes a file of it again for each look around. */
    @Override
    public Path toPath() {
        final Path path = super.toPath();
        return (Path) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Path.class},
            (proxy, method, arguments) -> method.getName().equals("toFile") ? this : method.invoke(path, arguments));
    }
}
