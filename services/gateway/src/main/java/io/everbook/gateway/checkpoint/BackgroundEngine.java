package io.everbook.gateway.checkpoint;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.state.ShadowEngine;
import io.everbook.journal.RecordView;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A second engine that follows the gateway's on its own thread, so that no request waits for a snapshot. It gives up if
 * it fails or falls too far behind. Its methods are called by the gateway's thread.
 */
final class BackgroundEngine implements AutoCloseable {
    private static final int BATCH_LENGTH = 1 << 16;

    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        final Thread daemon = new Thread(task, "gateway-snapshots");
        daemon.setDaemon(true);
        return daemon;
    });
    private final AtomicLong backlog = new AtomicLong();
    private final long backlogMax;
    private ByteBuffer batch = ByteBuffer.allocate(0);
    private MatchingEngine engine;
    private ShadowEngine shadow;
    private volatile String failure;

    /** The backlog is counted in bytes of records. */
    BackgroundEngine(final EngineImage start, final EngineConfig config, final long backlogMax) {
        this.backlogMax = backlogMax;
        execute(() -> {
            engine = start.restore(config);
            shadow = new ShadowEngine(engine);
        });
    }

    /** Returns why it has given up, or null. */
    String failure() {
        return failure;
    }

    void onRecord(final JournalRecord record) {
        final int length = Long.BYTES + record.length();
        if (batch.remaining() < length) {
            flush();
            batch = ByteBuffer.allocate(Math.max(BATCH_LENGTH, length));
        }
        record.buffer().getBytes(record.offset(), batch.putLong(record.length()), record.length());
    }

    /** Returns the state after the records passed so far. */
    CompletableFuture<EngineImage> image() {
        flush();
        return CompletableFuture.supplyAsync(() -> {
            if (failure != null) {
                throw new EverbookException(failure);
            }
            return new EngineImage(engine);
        }, thread);
    }

    private void flush() {
        final ByteBuffer full = batch;
        batch = ByteBuffer.allocate(0);
        if (failure == null && backlog.addAndGet(full.capacity()) > backlogMax) {
            failure = "the background engine has fallen behind";
        }
        if (failure == null) {
            execute(() -> apply(full));
        }
    }

    private void apply(final ByteBuffer records) {
        final DirectBuffer buffer = new UnsafeBuffer(records.array());
        final RecordView record = new RecordView();
        for (int at = 0; at < records.position(); at += Long.BYTES + record.length()) {
            record.wrap(buffer, at + Long.BYTES, (int) records.getLong(at));
            shadow.apply(record);
        }
        backlog.addAndGet(-records.capacity());
    }

    private void execute(final Runnable step) {
        thread.execute(() -> {
            try {
                if (failure == null) {
                    step.run();
                }
            } catch (final RuntimeException | Error ex) {
                failure = "the background engine has failed: " + ex;
            }
        });
    }

    /** Ends the thread after the work that it has been given. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
