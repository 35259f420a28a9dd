package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.files.PrivateDirectories;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.onoes.ExceptionHandler;
import net.openhft.chronicle.core.onoes.ThreadLocalisedExceptionHandler;
import net.openhft.chronicle.core.time.TimeProvider;
import net.openhft.chronicle.queue.impl.TableStore;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.impl.single.TableStoreWriteLock;
import net.openhft.chronicle.queue.impl.table.Metadata;
import net.openhft.chronicle.queue.impl.table.SingleTableBuilder;
import net.openhft.chronicle.threads.BusyTimedPauser;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

/**
 * Opens a journal's files as a Chronicle Queue, with an index for fast seeks and with record time as its clock. It
 * clears any queue lock that a crashed process left.
 */
final class QueueFiles {
    static final String SUFFIX = SingleChronicleQueue.SUFFIX;
    static final String METADATA = SingleChronicleQueue.QUEUE_METADATA_FILE;
    /** The count squared times the spacing must not exceed 2^32, or Chronicle changes the form of a file's header. */
    static final int INDEX_COUNT = 8 * 1024;
    /** Of new files. Each file's header has its own. */
    static final int INDEX_SPACING = 64;

    private static final long TIMEOUT_MS = 200;
    private static final long READ_BLOCK_SIZE = 1L << 30;

    static {
        setUnlessSet("chronicle.analytics.disable");
        setUnlessSet("chronicle.announcer.disable");
        setUnlessSet("chronicle.disk.monitor.disable");
        SingleChronicleQueueBuilder.addAliases();
    }

    private QueueFiles() {
    }

    static SingleChronicleQueue writable(final JournalConfig config, final TimeProvider recordTime) {
        return builder(config.directory(), cycle(config.directory(), config.cycle()))
            .blockSize(config.blockSize())
            .timeProvider(recordTime)
            .build();
    }

    static SingleChronicleQueue readOnly(final Path directory, final JournalCycle cycleOfNew) {
        final SingleChronicleQueueBuilder builder =
            builder(directory, cycle(directory, cycleOfNew)).blockSize(READ_BLOCK_SIZE).readOnly(true);
        if (Files.exists(directory.resolve(METADATA))
            || !(Jvm.warn() instanceof ThreadLocalisedExceptionHandler warn)) {
            return builder.build();
        }
        // Chronicle warns of a missing table, which is normal before the writer's first start and is not needed here.
        final ExceptionHandler own = warn.threadLocalHandler();
        warn.threadLocalHandler(Jvm.debug());
        try {
            return builder.build();
        } finally {
            warn.threadLocalHandler(own);
        }
    }

    /** As the queue's table says, or else the names of its files. */
    static JournalCycle cycle(final Path directory, final JournalCycle cycleOfNew) {
        final Path table = directory.resolve(METADATA);
        final JournalCycle stored = Files.exists(table) ? JournalCycle.ofTable(table) : null;
        return stored == null
            ? cycleOfNames(queueFiles(directory, directory.toFile(), name -> true), cycleOfNew) : stored;
    }

    private static JournalCycle cycleOfNames(final List<Path> files, final JournalCycle cycleOfNew) {
        for (final Path file : files) {
            final JournalCycle cycle = JournalCycle.ofFile(file.getFileName().toString());
            if (cycle != null) {
                return cycle;
            }
        }
        return cycleOfNew;
    }

    private static void setUnlessSet(final String property) {
        System.getProperties().putIfAbsent(property, "true");
    }

    private static SingleChronicleQueueBuilder builder(final Path directory, final JournalCycle cycle) {
        return SingleChronicleQueueBuilder.binary(new JournalFolder(directory, cycle))
            .rollCycle(cycle.rollCycle())
            .indexCount(INDEX_COUNT)
            .indexSpacing(INDEX_SPACING)
            .checkInterrupts(false)
            .timeoutMS(TIMEOUT_MS);
    }

    /**
     * Clears the queue's own write and append locks, which a killed writer leaves, and which a process with the same
     * pid would take for its own. To be called by whoever holds the {@link JournalLock} only.
     */
    static void clearLocks(final Path directory) {
        final Path metadata = directory.resolve(METADATA);
        if (Files.exists(metadata)) {
            try (TableStore<?> table = SingleTableBuilder.binary(metadata, Metadata.NoMeta.INSTANCE).build();
                LeftLock append = new LeftLock(table, TableStoreWriteLock.APPEND_LOCK_KEY);
                LeftLock write = new LeftLock(table)) {
                append.clear();
                write.clear();
            }
        }
    }

    /**
     * A lock of the queue that can be cleared without the warning, stack trace and all, that forcing it brings: after a
     * kill it's no news.
     */
    private static final class LeftLock extends TableStoreWriteLock {
        private LeftLock(final TableStore<?> table) {
            super(table, BusyTimedPauser::new, TIMEOUT_MS);
        }

        private LeftLock(final TableStore<?> table, final String key) {
            super(table, BusyTimedPauser::new, TIMEOUT_MS, key);
        }

        private void clear() {
            lock.setVolatileValue(UNLOCKED);
        }
    }

    /** Makes a directory, and those above it that are not there, and has them on the disk. */
    static void createDirectory(final Path directory) {
        try {
            final List<Path> parents = new ArrayList<>();
            Path made = directory.toAbsolutePath();
            while (!Files.isDirectory(made)) {
                made = made.getParent();
                parents.add(made);
            }
            PrivateDirectories.create(directory);
            for (final Path parent : parents) {
                FileSyncer.forcePath(parent);
            }
        } catch (final IOException e) {
            throw new EverbookException("cannot create the journal's directory " + directory + ": " + e, e);
        }
    }

    /**
     * Gives a file that holds no record another name.
     *
     * @param empty null if there is none.
     */
    static void setAside(final Path empty) {
        try {
            if (empty != null) {
                Files.move(empty, empty.resolveSibling(empty.getFileName() + ".unused"), REPLACE_EXISTING);
            }
        } catch (final IOException e) {
            throw new EverbookException("cannot set aside " + empty + ", which holds no record: " + e, e);
        }
    }

    /**
     * Gives a last file that a kill left without its header another name: the queue waits for a header each time it
     * comes by. To be called by whoever holds the {@link JournalLock} only.
     */
    static void setAsideHeadless(final Path directory) {
        final List<Path> files = cycleFiles(directory);
        final Path last = files.isEmpty() ? null : files.get(files.size() - 1);
        setAside(last != null && EmptyCycleFile.isHeadless(last) ? last : null);
    }

    /** Those of the journal, the oldest first. */
    static List<Path> cycleFiles(final Path directory) {
        return queueFiles(directory, folder(directory), name -> true);
    }

    static JournalFolder folder(final Path directory) {
        return new JournalFolder(directory, cycle(directory, JournalCycle.DAILY));
    }

    /** Files that are named like a queue's, and are none of the journal's. */
    static List<Path> foreignFiles(final Path directory) {
        final JournalCycle cycle = cycle(directory, JournalCycle.DAILY);
        return queueFiles(directory, directory.toFile(), name -> !cycle.names(name));
    }

    /** Names are looked at before paths are made of them: a journal may have thousands. */
    private static List<Path> queueFiles(final Path directory, final File view, final Predicate<String> wanted) {
        final String[] names =
            view.list((folder, name) -> name.endsWith(SUFFIX) && wanted.test(name));
        if (names == null) {
            throw new EverbookException("cannot list the journal's directory " + directory + ": it is not a directory,"
                + " or is not readable");
        }
        Arrays.sort(names);
        return Stream.of(names).map(directory::resolve).collect(Collectors.toCollection(ArrayList::new));
    }
}
