package io.everbook.gateway.checkpoint;

import io.everbook.files.PrivateDirectories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Names, lists and deletes checkpoint files. Files are numbered in the order of writing, because sequences go back
 * after a promotion that lost records.
 */
final class CheckpointDirectory {
    /** A gateway that finds records lost writes one more checkpoint, which must not displace the two before it. */
    private static final int NEWEST_KEPT = 3;
    private static final int GROUP = 8;
    private static final int GROUPS_KEPT = 2;

    private final Path directory;

    CheckpointDirectory(final Path gatewayDirectory) {
        directory = gatewayDirectory.resolve("checkpoints");
    }

    /** Returns the files, the newest first. */
    List<Path> list() throws IOException {
        try (Stream<Path> files = Files.list(PrivateDirectories.create(directory))) {
            return files.filter(file -> file.getFileName().toString().matches("checkpoint-\\d{12}\\.zip"))
                .sorted(Comparator.reverseOrder()).toList();
        }
    }

    Path next() throws IOException {
        final long last = list().stream().findFirst().map(CheckpointDirectory::number).orElse(0L);
        return directory.resolve(String.format(Locale.ROOT, "checkpoint-%012d.zip", last + 1));
    }

    private static long number(final Path file) {
        return Long.parseLong(file.getFileName().toString().replaceAll("\\D", ""));
    }

    /**
     * Keeps the newest files, and the first of each of the last groups and hours. After a promotion that loses the
     * newest, the gateway serves no customer until it has read all records since the one that fits.
     */
    void prune() throws IOException {
        final List<Path> files = list();
        final Map<Long, Path> firstOfGroup = new TreeMap<>(Comparator.reverseOrder());
        final Map<Long, Path> firstOfHour = new TreeMap<>(Comparator.reverseOrder());
        for (final Path file : files) {
            firstOfGroup.put(number(file) / GROUP, file);
            firstOfHour.put(Files.getLastModifiedTime(file).to(TimeUnit.HOURS), file);
        }
        final List<Path> kept = Stream.of(firstOfGroup, firstOfHour)
            .flatMap(firsts -> firsts.values().stream().limit(GROUPS_KEPT)).toList();
        delete(files.stream().skip(NEWEST_KEPT).filter(file -> !kept.contains(file)).toList());
    }

    static void delete(final List<Path> files) throws IOException {
        for (final Path file : files) {
            Files.deleteIfExists(file);
        }
    }
}
