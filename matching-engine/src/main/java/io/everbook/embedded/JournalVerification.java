package io.everbook.embedded;

import io.everbook.api.MissingPolicyException;
import io.everbook.api.internal.Internal;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.IdleStrategy;

import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * Verifies a journal up to the record that was its last when it was opened.
 *
 * <p>A background thread checks lengths, sequences and chained checksums. The calling thread replays each command,
 * compares the result with the stored record, and compares the engine's state with each snapshot that it reaches.
 * Verification modifies no files and takes no lock, so the exchange can keep running. Use an instance once, from one
 * thread.
 */
public final class JournalVerification implements AutoCloseable {
    private final RecordView record = new RecordView();
    private final JournalReader verified;
    private final JournalReader reader;
    private final EngineStart start;
    private final long last;
    private JournalReplay replay;
    private SnapshotHashes hashes;
    private JournalFault fault;
    private boolean computed;
    private boolean isReplayFault;
    private long records;

    /**
     * Opens a journal for verification.
     *
     * @param journal the journal directory.
     * @param start creates the engine for the replay.
     */
    public JournalVerification(final Path journal, final EngineStart start) {
        this.start = start;
        reader = JournalReader.openDamaged(journal).withoutChecksums();
        verified = JournalReader.openDamaged(journal);
        last = verified.isEndDamaged() ? Long.MAX_VALUE : verified.lastSequence();
    }

    /**
     * Runs the verification.
     *
     * @param from the sequence at or before which to start, or 0 to start as early as possible.
     * @param skipped tests whether the command at a sequence is quarantined.
     * @param snapshots the snapshot directory, which need not exist.
     * @param progress is called periodically with the sequence reached.
     * @return the first fault, or null if there is none.
     */
    public JournalFault run(
        final long from, final LongPredicate skipped, final Path snapshots, final LongConsumer progress) {
        try {
            reader.requireBeginning();
            final MatchingEngine engine = from == 0 ? start.earliest(reader) : start.latest(reader, from - 1);
            replay = new JournalReplay(engine, reader, skipped);
            hashes = new SnapshotHashes(snapshots, engine.sequence(), start.passedOver());
            startFrom(engine.sequence());
        } catch (final JournalException e) {
            return JournalFault.of(e);
        }
        walk(progress);
        return fault;
    }

    private void startFrom(final long sequence) {
        if (verified.nextSequence() != sequence + 1) {
            verified.seek(sequence + 1);
        }
    }

    private void walk(final LongConsumer progress) {
        try (ChainWalk walk = new ChainWalk(verified, last)) {
            walk.start();
            follow(walk, progress);
        }
    }

    private void follow(final ChainWalk walk, final LongConsumer progress) {
        final ControlledMessageHandler handler = this::onVerified;
        final IdleStrategy idle = ChainWalk.idleStrategy();
        while (fault == null && !walk.isFinished()) {
            final int read = walk.read(handler, replay.engine().lookahead());
            if (read > 0) {
                progress.accept(replay.engine().sequence());
            }
            idle.idle(read);
        }
        conclude(walk);
    }

    private void conclude(final ChainWalk walk) {
        if (fault == null && walk.damage() != null) {
            fault = JournalFault.of(walk.damage());
            computed = !verified.isEndDamaged() && isOtherWhenComputed();
        } else if (fault == null && replay.engine().sequence() < last) {
            reader.seek(replay.engine().sequence() + 1);
            fault = JournalFault.of(reader.faultBehind("the record cannot be read"));
        }
    }

    private ControlledMessageHandler.Action onVerified(
        final int type, final MutableDirectBuffer buffer, final int offset, final int length) {
        if (type == ChainWalk.RECORD) {
            record.wrap(buffer, offset, length);
        } else {
            readWhereItLies(replay.engine().sequence() + 1);
        }
        fault = compute();
        isReplayFault = fault != null;
        return fault == null ? ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.BREAK;
    }

    private JournalReader readWhereItLies(final long sequence) {
        reader.seek(sequence);
        reader.next(record);
        return reader;
    }

    /** Returns whether the readable part of the damaged record differs from the replay of its command. */
    private boolean isOtherWhenComputed() {
        try {
            reader.seek(replay.engine().sequence() + 1);
            replay.next(record);
            return false;
        } catch (final DivergenceException e) {
            return true;
        } catch (final RuntimeException e) {
            return false;
        }
    }

    private JournalFault compute() {
        final long sequence = record.sequence();
        try {
            replay.compute(record);
            records++;
            return sequence == hashes.next() ? hashes.compare(replay.engine(), record.checksum()) : null;
        } catch (final MissingPolicyException e) {
            throw e;
        } catch (final DivergenceException e) {
            start.requirePolicyOf(record);
            computed = true;
            return JournalFault.of(readWhereItLies(sequence).fault("the replay differs from the record: "
                + e.difference()));
        } catch (final RuntimeException e) {
            return JournalFault.of(readWhereItLies(sequence).fault("the engine fails on the record: " + e));
        }
    }

    /** {@return the journal's first sequence, or 0 if the journal is empty} */
    public long firstSequence() {
        return reader.firstSequence();
    }

    /**
     * Returns the sequence at which verification ends: the journal's last sequence when it was opened.
     *
     * @return the sequence; 0 for an empty journal; the sequence reached if the journal's end cannot be found.
     */
    public long lastSequence() {
        return last == Long.MAX_VALUE ? verified.nextSequence() - 1 : last;
    }

    /** {@return the number of records that were replayed and matched} */
    public long records() {
        return records;
    }

    /** {@return the number of snapshots that were compared with the engine's state} */
    public long hashesCompared() {
        return hashes == null ? 0 : hashes.compared();
    }

    /** {@return the engine at the last replayed sequence, or null if the replay could not start} */
    public MatchingEngine engine() {
        return replay == null ? null : replay.engine();
    }

    /** {@return the replay whose result differs from {@link #recorded()}, or null for any other kind of fault} */
    public JournalReplay computed() {
        return computed ? replay : null;
    }

    /**
     * Returns the last replayed record, which after a divergence is the record that differs.
     *
     * @return a view that is valid until this verification is closed.
     */
    public RecordView recorded() {
        return record;
    }

    /**
     * {@return whether the record at fault is intact but was not reproduced, which wrong settings also cause}
     *
     * @hidden
     */
    @Internal
    public boolean isReplayFault() {
        return isReplayFault;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(reader, verified);
    }
}
