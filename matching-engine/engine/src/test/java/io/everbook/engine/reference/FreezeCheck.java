package io.everbook.engine.reference;

import io.everbook.engine.FrozenState;
import io.everbook.engine.MatchingEngine;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Freezes an engine from time to time, and writes the frozen state only after further commands. It must equal the
 * snapshot of the stopped engine. The engine has then made every copy that it needed itself, and freezes overlap.
 */
public final class FreezeCheck {
    private static final int PERIOD = 211;
    private static final int GAP = 9;
    private static final int LONGEST_DELAY = 61;

    private final Deque<Pending> pending = new ArrayDeque<>();
    private long calls;

    private record Pending(long sequence, long due, Snapshot expected, FrozenState frozen) {
    }

    /** Creates the check for one engine. */
    public FreezeCheck() {
    }

    /**
     * Is called after each command.
     *
     * @param engine the engine.
     */
    public void check(final MatchingEngine engine) {
        calls++;
        while (!pending.isEmpty() && pending.element().due <= calls) {
            final Pending next = pending.remove();
            try (FrozenState frozen = next.frozen) {
                if (!next.expected.sameBytes(Snapshot.of(sink -> frozen.write(0, sink)))) {
                    throw new AssertionError("frozen state, sequence " + engine.sequence() + ": that of sequence "
                        + next.sequence + " has changed");
                }
            }
        }
        if (calls % PERIOD == 2 * GAP || calls % PERIOD == 3 * GAP) {
            final long delay = GAP + calls % LONGEST_DELAY;
            pending.add(new Pending(engine.sequence(), calls + delay, Snapshot.of(engine), engine.freeze()));
        }
    }
}
