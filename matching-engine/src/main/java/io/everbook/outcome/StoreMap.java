package io.everbook.outcome;

import io.everbook.journal.Platform;
import net.openhft.chronicle.hash.ChronicleHashCorruption;
import net.openhft.chronicle.hash.locks.InterProcessLock;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;
import net.openhft.chronicle.map.ExternalMapQueryContext;
import net.openhft.chronicle.map.MapEntry;
import net.openhft.chronicle.map.VanillaChronicleMap;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * A persisted Chronicle Map that is shared between processes. Segment locks are acquired with a timeout, because a
 * process that dies during an access leaves its segment locked permanently. An instance is used by one thread and does
 * not allocate per access.
 *
 * @param <K> key, a value interface.
 * @param <V> value, a value interface.
 */
final class StoreMap<K, V> implements AutoCloseable {
    private static final long LOCK_TIMEOUT_MS = 1_000;
    /**
     * The messages of Chronicle Map's recovery that do not indicate damage: a lock that was held, and a corrected hint
     * for the search for free space.
     */
    private static final List<String> NO_DAMAGE = List.of("is not clear", "lowest free chunk");

    private final MapKind kind;
    private final ChronicleMap<K, V> map;

    private StoreMap(final MapKind kind, final ChronicleMap<K, V> map) {
        this.kind = kind;
        this.map = map;
    }

    /**
     * Opens the map of a file, or makes it where there is none, its disk space taken at once.
     *
     * @param entries it is made for; it is full at about twice as many.
     */
    static <K, V> StoreMap<K, V> open(
        final MapKind kind, final Class<K> key, final Class<V> value, final File file, final long entries) {
        try {
            while (true) {
                final ChronicleMap<K, V> map = builder(kind, key, value, entries).createPersistedTo(file);
                if (isFullyMapped(map)) {
                    return new StoreMap<>(kind, map);
                }
                map.close();
            }
        } catch (final IOException e) {
            throw StoreException.unusable("cannot open " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * If the writer extends the file while Chronicle Map opens it, the library may assume that it has mapped the new
     * part, and read unrelated memory instead. It handles later growth correctly. A map can grow only until it is full,
     * which bounds the attempts to open it.
     */
    private static boolean isFullyMapped(final ChronicleMap<?, ?> map) {
        return map.offHeapMemoryUsed() >= ((VanillaChronicleMap<?, ?, ?>) map).dataStoreSize();
    }

    /** Opens a map file that no other process has open, and clears its stale locks. */
    static <K, V> StoreMap<K, V> recover(
        final MapKind kind, final Class<K> key, final Class<V> value, final File file, final long entries) {
        try {
            return new StoreMap<>(kind,
                builder(kind, key, value, entries).recoverPersistedTo(file, true, StoreMap::requireNoDamage));
        } catch (final IOException e) {
            throw StoreException.unusable("cannot recover " + file + ": " + e.getMessage(), e);
        }
    }

    private static void requireNoDamage(final ChronicleHashCorruption found) {
        if (NO_DAMAGE.stream().noneMatch(found.message()::contains)) {
            throw StoreException.unusable("a map is damaged: " + found.message(), found.exception());
        }
    }

    private static <K, V> ChronicleMapBuilder<K, V> builder(
        final MapKind kind, final Class<K> key, final Class<V> value, final long entries) {
        return ChronicleMapBuilder.of(key, value)
            .name(kind.label())
            .entries(entries)
            .checksumEntries(false)
            .sparseFile(!Platform.hasFileStores())
            .skipCloseOnExitHook(true);
    }

    boolean get(final K key, final V using) {
        try (ExternalMapQueryContext<K, V, ?> context = map.queryContext(key)) {
            lock(context.readLock());
            final MapEntry<K, V> entry = context.entry();
            if (entry != null) {
                entry.value().getUsing(using);
            }
            return entry != null;
        }
    }

    void put(final K key, final V value) {
        try (ExternalMapQueryContext<K, V, ?> context = map.queryContext(key)) {
            lock(context.writeLock());
            final MapEntry<K, V> entry = context.entry();
            if (entry == null) {
                insert(context, value);
            } else {
                entry.doReplaceValue(context.wrapValueAsData(value));
            }
        }
    }

    private void insert(final ExternalMapQueryContext<K, V, ?> context, final V value) {
        try {
            context.absentEntry().doInsert(context.wrapValueAsData(value));
        } catch (final IllegalStateException e) {
            throw StoreException.full(kind, e);
        }
    }

    void remove(final K key) {
        try (ExternalMapQueryContext<K, V, ?> context = map.queryContext(key)) {
            lock(context.writeLock());
            final MapEntry<K, V> entry = context.entry();
            if (entry != null) {
                entry.doRemove();
            }
        }
    }

    long size() {
        return map.longSize();
    }

    void forEach(final BiConsumer<? super K, ? super V> action) {
        map.forEach(action);
    }

    private void lock(final InterProcessLock lock) {
        try {
            if (!lock.tryLock(LOCK_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                throw StoreException.locked(kind, LOCK_TIMEOUT_MS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StoreException.unusable("interrupted while waiting for the store's " + kind.label(), e);
        }
    }

    @Override
    public void close() {
        map.close();
    }
}
