package io.everbook.engine.extension.store;

import io.everbook.engine.table.DueTimes;
import io.everbook.engine.work.LongQueue;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The timers of one extension (EXT-5). A table holds them, so that they roll back, and a heap follows that table. */
public final class ExtensionTimers {
    private final DueTimes heap = new DueTimes();
    private final LongQueue changed = new LongQueue();
    private final StoredTable times;

    ExtensionTimers(final StoredTable times) {
        this.times = times;
    }

    /** Sets or cancels a timer within a transaction. */
    public void set(final long key, final long timeNs) {
        if (timeNs != DueTimes.NEVER) {
            final int row = times.findOrAdd(key);
            changed.add(key);
            times.set(row, 0, DueTimes.NEVER - timeNs);
        } else if (times.find(key) != StoredTable.NONE) {
            times.remove(times.find(key));
            changed.add(key);
        }
    }

    /** Brings the heap up to date after a commit or a rollback. */
    public void update() {
        while (!changed.isEmpty()) {
            final long key = changed.take();
            final int row = times.find(key);
            heap.set(key, dueNs(row));
        }
    }

    /** {@return when the first timer is due, or {@link DueTimes#NEVER}} */
    public long firstNs() {
        return heap.firstNs();
    }

    public long firstKey() {
        return heap.firstKey();
    }

    /** A row holds the distance from NEVER, so that one whose write was refused sets no timer. */
    private long dueNs(final int row) {
        return DueTimes.NEVER - times.get(row, 0);
    }

    void write(final LongConsumer out) {
        times.write(out);
    }

    void read(final LongSupplier in) {
        times.read(in);
        for (int row = 0; row < times.limit(); row++) {
            if (times.exists(row)) {
                heap.set(times.key(row), dueNs(row));
            }
        }
    }
}
