package io.everbook.engine;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.snapshot.SnapshotWriter;
import io.everbook.engine.snapshot.StateHash;
import io.everbook.engine.state.EngineState;

/**
 * An engine's state at one sequence, which one other thread can write while the engine continues. The engine keeps
 * copies of what it changes until this object is closed.
 *
 * @hidden
 */
@Internal
public final class FrozenState implements AutoCloseable {
    private final Freeze freeze;
    private EngineState state;
    private long fullHash;

    FrozenState(final EngineState live, final Freeze freeze) {
        this.freeze = freeze;
        try {
            state = freeze.copy(live);
        } finally {
            if (state == null) {
                freeze.end();
            }
        }
    }

    /**
     * Writes the records that {@link MatchingEngine#writeSnapshot(long, SnapshotSink)} would have written.
     *
     * @param chain the journal's chained checksum at this sequence.
     * @param sink  receives the records, which must be discarded if this method throws.
     * @throws EverbookException if there was not enough memory for the copy.
     */
    public void write(final long chain, final SnapshotSink sink) {
        try {
            freeze.complete();
            fullHash = new StateHash(state).full();
            new SnapshotWriter(state, sink::record).write(fullHash, chain);
        } catch (final OutOfMemoryError ex) {
            freeze.fail(ex);
        } finally {
            freeze.requireIntact();
        }
    }

    /** {@return the full hash of the state, once it has been written} */
    public long fullHash() {
        return fullHash;
    }

    /** Frees the copy. It must not be called while another thread writes it. */
    @Override
    public void close() {
        state = null;
        freeze.end();
    }
}
