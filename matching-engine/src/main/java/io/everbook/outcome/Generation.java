package io.everbook.outcome;

import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.values.LongValue;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * The maps of a store between two rebuilds; this is unrelated to the generations of a cluster. The file names contain
 * the generation number, so damaged files are never reopened and readers can detect a rebuild:
 * <pre>
 *   store.state   follower.lock   ended-GENERATION.ring
 *   outcomes-GENERATION.map   orders-GENERATION.map   client-ids-GENERATION.map
 *   trades-GENERATION.map     sessions-GENERATION.map
 * </pre>
 */
final class Generation implements AutoCloseable {
    private static final String FILES = "*-*.{map,ring}";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Path directory;
    private final long number;
    private final boolean unlocked;
    private final StoreMap<LongValue, OutcomeValue> outcomes;
    private final StoreMap<LongValue, OrderValue> orders;
    private final StoreMap<ClientKey, LongValue> clientIds;
    private final StoreMap<LongValue, TradeValue> trades;
    private final StoreMap<LongValue, SessionValue> sessions;

    private Generation(final Path directory, final long number, final long[] entries, final boolean unlocked) {
        this.directory = directory;
        this.number = number;
        this.unlocked = unlocked;
        try {
            outcomes = open(MapKind.OUTCOMES, LongValue.class, OutcomeValue.class, entries);
            orders = open(MapKind.ORDERS, LongValue.class, OrderValue.class, entries);
            clientIds = open(MapKind.CLIENT_IDS, ClientKey.class, LongValue.class, entries);
            trades = open(MapKind.TRADES, LongValue.class, TradeValue.class, entries);
            sessions = open(MapKind.SESSIONS, LongValue.class, SessionValue.class, entries);
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(opened);
            throw t;
        }
    }

    static Generation create(final Path directory, final long number, final long[] entries) {
        return new Generation(directory, number, entries, false);
    }

    /**
     * Opens files that were copied while in use, and may therefore contain stale locks.
     *
     * @param copied the state that describes the copy.
     */
    static Generation recover(final Path directory, final long number, final StoreState copied) {
        return new Generation(directory, number, entries(copied), true);
    }

    /** Returns a number for the next generation's files that is above all earlier ones, including deleted ones. */
    static long numberBehind(final long number) {
        return Math.max(number + 1, System.currentTimeMillis());
    }

    /** Opens the generation in use. It never creates files; only the store's writer does. */
    static Generation open(final Path directory, final StoreState state) {
        final long number = state.generation();
        if (!isInPlace(directory, number)) {
            throw StoreException.unusable("files of generation " + number + " in " + directory + " are gone", null);
        }
        return new Generation(directory, number, entries(state), false);
    }

    private static long[] entries(final StoreState state) {
        return Stream.of(MapKind.values()).mapToLong(state::entries).toArray();
    }

    private <K, V> StoreMap<K, V> open(
        final MapKind kind, final Class<K> key, final Class<V> value, final long[] entries) {
        final File file = file(directory, kind, number).toFile();
        final StoreMap<K, V> map = unlocked
            ? StoreMap.recover(kind, key, value, file, entries[kind.ordinal()])
            : StoreMap.open(kind, key, value, file, entries[kind.ordinal()]);
        opened.push(map);
        return map;
    }

    private static Path file(final Path directory, final MapKind kind, final long number) {
        return directory.resolve(kind.label() + "-" + number + ".map");
    }

    private static Path endedFile(final Path directory, final long number) {
        return directory.resolve("ended-" + number + ".ring");
    }

    Path endedFile() {
        return endedFile(directory, number);
    }

    long number() {
        return number;
    }

    static List<Path> files(final Path directory, final long number) {
        return Stream.concat(Stream.of(MapKind.values()).map(kind -> file(directory, kind, number)),
            Stream.of(endedFile(directory, number))).toList();
    }

    /** Whether all its files are there by their names. */
    static boolean isInPlace(final Path directory, final long number) {
        return files(directory, number).stream().allMatch(Files::isRegularFile);
    }

    /** Copies a generation's files to another directory or number. They must not be written meanwhile. */
    static void copy(final Path from, final long number, final Path to, final long copysNumber) {
        final List<Path> copies = files(to, copysNumber);
        try {
            int next = 0;
            for (final Path file : files(from, number)) {
                Files.copy(file, copies.get(next++));
            }
        } catch (final IOException e) {
            throw StoreException.unusable("cannot copy " + from + " to " + to + ": " + e, e);
        }
    }

    /** Syncs the files to disk, after they have been closed. */
    void force() {
        force(directory, number);
    }

    static void force(final Path directory, final long number) {
        try {
            for (final Path file : files(directory, number)) {
                forceFile(file);
            }
            forceFile(directory);
        } catch (final IOException e) {
            throw StoreException.unusable("cannot sync " + directory + " to disk: " + e.getMessage(), e);
        }
    }

    static void forceFile(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            Jvm.doNotCloseOnInterrupt(Generation.class, channel);
            channel.force(true);
        }
    }

    static void deleteAll(final Path directory) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, FILES)) {
            for (final Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (final IOException e) {
            throw StoreException.unusable("cannot delete the remaining files in " + directory + ": " + e.getMessage(),
                e);
        }
    }

    StoreMap<?, ?> map(final MapKind kind) {
        return switch (kind) {
            case OUTCOMES -> outcomes;
            case ORDERS -> orders;
            case CLIENT_IDS -> clientIds;
            case TRADES -> trades;
            case SESSIONS -> sessions;
        };
    }

    StoreMap<LongValue, OutcomeValue> outcomes() {
        return outcomes;
    }

    StoreMap<LongValue, OrderValue> orders() {
        return orders;
    }

    StoreMap<ClientKey, LongValue> clientIds() {
        return clientIds;
    }

    StoreMap<LongValue, TradeValue> trades() {
        return trades;
    }

    StoreMap<LongValue, SessionValue> sessions() {
        return sessions;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }
}
