package io.everbook.testkit.verify.scenario;

import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.HdrHistogram.Histogram;
import org.agrona.collections.LongArrayQueue;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures when each record becomes readable in a standby's journal, relative to a member's journal and to the leader's
 * timestamp. The second value includes the time to commit. All hosts share this machine's clock.
 */
final class JournalLag {
    private static final long POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    final Histogram behindMemberUs = new Histogram(3);
    final Histogram behindStampUs = new Histogram(3);
    private final LongArrayQueue committedNs = new LongArrayQueue();
    private volatile boolean isOver;

    /** Reads both journals while a task runs. */
    JournalLag during(final Path member, final Path standby, final Runnable meanwhile) {
        try (JournalReader near = JournalReader.open(member); JournalReader far = JournalReader.open(standby)) {
            far.seek(far.lastSequence() + 1);
            near.seek(near.lastSequence() + 1);
            final CompletableFuture<Void> reading =
                CompletableFuture.runAsync(() -> read(near, far), task -> new Thread(task).start());
            try {
                meanwhile.run();
            } finally {
                isOver = true;
                reading.join();
            }
        }
        return this;
    }

    /** A record that never arrives counts with the time that was spent waiting for it. */
    private void read(final JournalReader near, final JournalReader far) {
        final RecordView record = new RecordView();
        final long first = near.nextSequence();
        while (!isOver) {
            while (near.next(record)) {
                committedNs.addLong(SystemEpochNanoClock.INSTANCE.nanoTime());
            }
            while (!committedNs.isEmpty() && far.next(record)) {
                if (record.sequence() >= first) {
                    behindMemberUs.recordValue(sinceUs(committedNs.pollLong()));
                    behindStampUs.recordValue(sinceUs(record.timeNs()));
                }
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
        committedNs.forEachLong(timeNs -> behindMemberUs.recordValue(sinceUs(timeNs)));
    }

    private static long sinceUs(final long timeNs) {
        return TimeUnit.NANOSECONDS.toMicros(SystemEpochNanoClock.INSTANCE.nanoTime() - timeNs);
    }
}
