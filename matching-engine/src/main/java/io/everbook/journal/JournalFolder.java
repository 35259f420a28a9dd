package io.everbook.journal;

import java.io.File;
import java.io.FileFilter;
import java.io.FilenameFilter;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A view of the journal directory that hides foreign files, such as a manual copy of a journal file. At every roll,
 * Chronicle Queue lists all {@code .cq4} files and fails on a name that it cannot parse as a time.
 *
 * <p>It also hides the remnants of deleted files. If retention deletes a file just as a reader opens it, Chronicle
 * Queue creates an empty file of that name, even for a read-only queue.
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
        if (names == null) {
            return null;
        }
        final List<String> remnants = remnants(names);
        return Stream.of(names).filter(name -> isSeen(name) && !remnants.contains(name)).toArray(String[]::new);
    }

    void deleteRemnants() throws IOException {
        final String[] names = super.list();
        for (final String name : names == null ? List.<String>of() : remnants(names)) {
            Files.deleteIfExists(super.toPath().resolve(name));
        }
    }

    /** If such a file did hold records, {@link JournalBegin} shows that they are missing. */
    private List<String> remnants(final String[] names) {
        if (!Arrays.asList(names).contains(JournalBegin.FILE_NAME)) {
            return List.of();
        }
        final List<String> files =
            Stream.of(names).filter(name -> name.endsWith(QueueFiles.SUFFIX) && cycle.names(name)).sorted().toList();
        return files.stream().limit(Math.max(0, files.size() - 1))
            .takeWhile(name -> new File(this, name).length() == 0).toList();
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
