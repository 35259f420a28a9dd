package io.everbook.history.write;

import io.everbook.api.JournalRecord;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.checkpoint.CheckpointWriter;
import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Execution;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the writer's duty cycle for the life of one connection. After any failure the agent is discarded with all its
 * state, and the next one starts from the database's position. A commit with an unknown outcome needs no more.
 *
 * <p>A batch is committed on another thread while the next one is encoded.
 */
public final class WriterAgent implements ExchangeViewListener, AutoCloseable {
    private static final int BATCH_ROWS = 131_072;
    private static final long MIN_COMMIT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_COMMIT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** Larger batches cost less per row, so the writer pauses for this many times as long as its last commit. */
    private static final int PAUSE_FACTOR = 3;
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Sql sql;
    private final Timeline timeline;
    private final ExchangeView exchange;
    private final RecordSource source;
    private final Progress progress;
    private final Consumer<String> messages;
    private final OrderDescriptions descriptions;
    private final Settings settings;
    private CheckpointWriter checkpoints;
    /** Null while the records are those that the database already has. */
    private RecordRows rows;
    private Partition partition;
    /** The last record that has rows. */
    private Position last;
    private Decision decision;
    private long firstAfterGap;
    private volatile long committedNs = System.nanoTime();
    private volatile long pauseNs = MIN_COMMIT_INTERVAL_NS;
    private long checkedNs = committedNs;
    private volatile boolean hasCaughtUp;

    /** The size of new partitions, and whether orders without a fill are left out. */
    public record Settings(long partitionRecords, boolean omitsUnfilled) {
    }

    public WriterAgent(
        final Sql sql, final Timeline timeline, final ExchangeView exchange, final RecordSource source,
        final Progress progress, final Consumer<String> messages, final Settings settings) {
        this.settings = settings;
        this.sql = sql;
        this.timeline = timeline;
        this.exchange = exchange;
        this.source = source;
        this.progress = progress;
        this.messages = messages;
        descriptions = new OrderDescriptions(exchange);
    }

    /** Starts from the newest checkpoint in the directory that both the database and the journal continue. */
    public void start(final Path directory) {
        exchange.add(descriptions);
        exchange.add(this);
        final Recovery recovery = new Recovery(exchange, directory, messages);
        recovery.restrictTo(timeline::has);
        checkpoints = new CheckpointWriter(exchange, recovery, directory, () -> { }, messages);
        source.open(exchange, recovery, timeline.position().sequence());
    }

    /** Runs one duty cycle, and returns the amount of work done. */
    public int poll() {
        final int work = source.poll();
        timeline.resolveDoubt(exchange, source.isCaughtUp());
        final boolean isIdle = work == 0 && source.isCaughtUp();
        if (isIdle && source.knowsEnd()) {
            timeline.onEndOfJournal(exchange);
        }
        final boolean isCommitting = sql.isBusy();
        if (!isCommitting && isHandedOver()) {
            timeline.migrate();
            if (isIdle) {
                onIdle();
            }
            progress.onVerified(exchange.sequence());
            onStored(source.isCaughtUp());
        }
        if (isBatchFull() || !isCommitting
            && System.nanoTime() - committedNs >= (isIdle ? pauseNs : MAX_COMMIT_INTERVAL_NS)) {
            commit();
        }
        // A restart skips a checkpoint whose commit has failed.
        if (isHandedOver() && exchange.canSave()) {
            checkpoints.poll(System.nanoTime());
        }
        return work;
    }

    /** Without commits, the writer would not notice that the database has failed or was restored. */
    private void onIdle() {
        if (System.nanoTime() - checkedNs >= CHECK_INTERVAL_NS) {
            timeline.requireUnchanged();
            checkedNs = System.nanoTime();
        }
        progress.onIdle();
    }

    /** Whether the database has reached the end of the journal since this agent started. */
    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /** Whether the last commit, which may still be running, reaches the last record. */
    private boolean isHandedOver() {
        return exchange.sequence() == timeline.position().sequence()
            && exchange.chain() == timeline.position().checksum();
    }

    private boolean isBatchFull() {
        return rows != null && Math.max(rows.batch().size(), rows.batch().records()) >= BATCH_ROWS;
    }

    @Override
    public void beforeRecord(final JournalRecord record) {
        if (rows == null) {
            if (!timeline.isNew(record, exchange)) {
                return;
            }
            rows = new RecordRows(
                sql, exchange, descriptions, new UnfilledOrders(sql, settings.omitsUnfilled(), record.sequence()));
            recordGaps(record);
        }
        if (partition == null || record.sequence() > partition.lastSequence()) {
            commit();
            final Position stored = timeline.position();
            timeline.commit(stored, () -> {
                partition = Partition.open(sql, record.sequence(), settings.partitionRecords(), stored.timeNs());
                rows.onNewPartition(partition);
            });
        }
        if (record.sequence() == firstAfterGap) {
            commit();
            rows.batch().begin(record);
            rows.restate();
        }
    }

    /** Postings come from the engine, so they are missing up to the snapshot from which it has started. */
    private void recordGaps(final JournalRecord first) {
        final Position stored = timeline.position();
        final MatchingEngine engine = exchange.engine();
        timeline.commit(stored, new Rollback(sql, stored)::truncateGaps);
        if (first.sequence() > stored.sequence() + 1) {
            gap(stored.sequence() + 1, first.sequence() - 1, stored.timeNs(), first.timeNs(), "ALL");
        }
        if (first.sequence() <= engine.sequence()) {
            gap(first.sequence(), engine.sequence(), first.timeNs(), engine.timeNs(), "POSTINGS");
        }
        if (engine.sequence() > stored.sequence()
            || sql.one(row -> true, "SELECT 1 FROM gaps WHERE last_sequence = ?", stored.sequence()) != null) {
            firstAfterGap = engine.sequence() + 1;
        }
    }

    private void gap(final long first, final long last, final long fromNs, final long untilNs, final String missing) {
        rows.batch().add(Table.GAPS, first, last, fromNs, untilNs, missing);
        messages.accept("the start of the journal was deleted, so the history has a gap from sequence " + first + " to "
            + last + " (missing: " + missing + ")");
    }

    @Override
    public void onDecision(final Decision next) {
        decision = next;
    }

    @Override
    public void onRecord(final JournalRecord record) {
        if (rows == null) {
            return;
        }
        if (record.sequence() != firstAfterGap) {
            if (isBatchFull() || hasBust()) {
                commit();
            }
            rows.batch().begin(record);
        }
        rows.onRecord(record, decision);
        last = Position.of(exchange);
    }

    private boolean hasBust() {
        for (final Execution execution : decision.executions()) {
            if (OrderRows.isBust(execution)) {
                return true;
            }
        }
        return false;
    }

    private void commit() {
        if (rows != null && rows.batch().records() > 0) {
            final Position position = last;
            final boolean reachesEnd = position.sequence() == exchange.sequence() && source.isCaughtUp();
            final long startNs = System.nanoTime();
            rows.commit(timeline, position, count -> {
                progress.onCommitted(position, count);
                committedNs = System.nanoTime();
                pauseNs =
                    Math.max(MIN_COMMIT_INTERVAL_NS, Math.min(PAUSE_FACTOR * (committedNs - startNs), MAX_PAUSE_NS));
                onStored(reachesEnd);
            });
        }
    }

    private void onStored(final boolean isEndOfJournal) {
        if (isEndOfJournal) {
            hasCaughtUp = true;
        }
    }

    /** Commits what has been read, and takes a last checkpoint. */
    public void finish() {
        commit();
        sql.await();
        if (isHandedOver()) {
            checkpoints.close();
        }
    }

    @Override
    public void close() {
        source.close();
        sql.stop();
        if (checkpoints != null) {
            checkpoints.awaitWritten();
        }
    }
}
