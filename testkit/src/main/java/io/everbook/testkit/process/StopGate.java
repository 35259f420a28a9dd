package io.everbook.testkit.process;

import io.aeron.cluster.ElectionState;
import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;

import java.io.PrintStream;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/**
 * Reports that a thread has reached the armed stop point and blocks that thread, so that the parent can
 * kill the process or inject another fault in exactly that state.
 */
final class StopGate implements StopPoints {
    private static final boolean IS_TRACING = Boolean.getBoolean(ControlledSite.TRACE_PROPERTY);
    private final PrintStream out;
    private volatile StopPoint armed;
    private volatile long firstSequence;
    private volatile Thread stopped;

    /**
     * Creates a gate with no armed stop point.
     *
     * @param out receives the line {@code STOPPED point sequence=n}.
     */
    StopGate(final PrintStream out) {
        this.out = out;
    }

    /**
     * Arms a stop point. Any thread may call this.
     *
     * @param point where to stop next.
     * @param from  the lowest sequence at which to stop, or the step of an election.
     */
    void arm(final StopPoint point, final long from) {
        firstSequence = from;
        armed = point;
    }

    /** Disarms the gate, and lets a stopped thread continue. Any thread may call this. */
    void release() {
        armed = null;
        LockSupport.unpark(stopped);
    }

    @Override
    public void reached(final StopPoint point, final long sequence) {
        if (point == StopPoint.ELECTION_STEP && IS_TRACING) {
            out.println("ELECTION " + ElectionState.get(sequence) + " time=" + Instant.now());
        }
        if (point == armed
            && (point == StopPoint.ELECTION_STEP ? sequence == firstSequence : sequence >= firstSequence)) {
            stopped = Thread.currentThread();
            out.println(ControlledSite.STOPPED + " " + point + " sequence=" + sequence);
            out.flush();
            while (point == armed) {
                LockSupport.park(this);
            }
            out.println(ControlledSite.RELEASED);
        }
    }
}
