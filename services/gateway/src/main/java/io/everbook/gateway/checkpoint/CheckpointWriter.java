package io.everbook.gateway.checkpoint;

import io.everbook.engine.FrozenState;
import io.everbook.gateway.state.ExchangeView;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides when to take a checkpoint. The gateway's thread captures the state, and another thread copies and writes it.
 * A failure is a warning, because it only makes the next start slower.
 */
public final class CheckpointWriter implements AutoCloseable {
    private static final long INTERVAL_RECORDS = 100_000;
    /** A larger engine is copied after more records, so that the cost per record does not grow with the state. */
    private static final int BYTES_PER_RECORD = 64;
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);
    /** The pause after a checkpoint, as a multiple of the time that it took. */
    private static final int PAUSE_FACTOR = 10;

    private final ExchangeView exchange;
    private final Recovery recovery;
    private final CheckpointDirectory directory;
    private final Runnable sync;
    private final Consumer<String> warnings;
    private CompletableFuture<Long> notBeforeNs = CompletableFuture.completedFuture(System.nanoTime());
    private long takenNs = System.nanoTime() - INTERVAL_NS;
    private long takenSequence;
    private volatile long engineLength;

    /** The sync action makes durable the files to which a checkpoint refers. It runs on the writing thread. */
    public CheckpointWriter(
        final ExchangeView exchange, final Recovery recovery, final Path directory, final Runnable sync,
        final Consumer<String> warnings) {
        this.exchange = exchange;
        this.recovery = recovery;
        this.directory = new CheckpointDirectory(directory);
        this.sync = sync;
        this.warnings = warnings;
    }

    /** Takes a checkpoint if one is due. The first is due at once. */
    public void poll(final long nowNs) {
        if (notBeforeNs.isDone() && nowNs - notBeforeNs.join() >= 0
            && (newRecords() >= Math.max(INTERVAL_RECORDS, engineLength / BYTES_PER_RECORD)
                || nowNs - takenNs >= INTERVAL_NS)) {
            take();
        }
    }

    private long newRecords() {
        return exchange.sequence() - Math.max(takenSequence, recovery.resumedSequence());
    }

    private void take() {
        takenNs = System.nanoTime();
        if (newRecords() <= 0 || !exchange.canSave()) {
            return;
        }
        takenSequence = exchange.sequence();
        final long startNs = takenNs;
        final CheckpointFile.Header header = new CheckpointFile.Header(CheckpointFile.FORMAT, takenSequence,
            exchange.chain(), CheckpointFile.Header.settings(recovery.engineConfig(), exchange.group()));
        final Map<String, Supplier<?>> captured = new LinkedHashMap<>();
        exchange.parts().forEach(part -> captured.put(part.name(), part.capture().get()));
        final List<Path> outdated = recovery.takeRejected();
        final FrozenState engine = exchange.engine().freeze();
        notBeforeNs = CompletableFuture.supplyAsync(() -> {
            try (engine) {
                final Map<String, Object> parts = new LinkedHashMap<>();
                captured.forEach((name, state) -> parts.put(name, state.get()));
                sync.run();
                engineLength = new CheckpointFile(directory.next(), header).write(parts, engine);
                CheckpointDirectory.delete(outdated);
                directory.prune();
            } catch (final IOException | RuntimeException ex) {
                warnings.accept("the gateway cannot write a checkpoint, so its next start will take longer: " + ex);
            }
            return System.nanoTime() + PAUSE_FACTOR * (System.nanoTime() - startNs);
        }, task -> new Thread(task, "gateway-checkpoint").start());
    }

    /** Waits until the checkpoint in progress, if any, is written. */
    public void awaitWritten() {
        notBeforeNs.join();
    }

    /** Takes a last checkpoint and waits until it is written. */
    @Override
    public void close() {
        notBeforeNs.join();
        take();
        notBeforeNs.join();
    }
}
