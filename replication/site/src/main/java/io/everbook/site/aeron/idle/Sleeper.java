package io.everbook.site.aeron.idle;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * The base idle strategy of a site's threads. A thread sleeps until the {@link ThreadWaker} wakes it or its maximum
 * sleep ends. After doing work it wakes the threads that depend on that work. A wake-up is never lost: if it arrives
 * while the thread is awake, the next sleep ends at once.
 *
 * <p>Under full load a wake-up costs more than the work that it announces. A thread that repeatedly finds work
 * therefore polls for longer before it sleeps, as Aeron's strategies do, and work accumulates in the meantime.
 *
 * <p>Used by its own thread, except for {@link #onMessage}.
 */
public abstract class Sleeper implements IdleStrategy {
    static final int FAST_POLLS = 25;
    static final int PIECES = 64;
    private static final long HURRY_NS = PIECES * TimeUnit.MICROSECONDS.toNanos(100);

    private final IdleStrategy hurry = new BackoffIdleStrategy(10, 5, 1_000, 50_000);
    private final ThreadWaker waker;
    private final int part;
    private volatile Thread drowsy;
    private int polls;
    private int pieces;
    private long piecesSinceNs;
    private boolean isInAHurry;
    private boolean needsSecondCycle;

    /** Creates the idle strategy of one thread, named by a constant of {@link ThreadWaker}. */
    public Sleeper(final ThreadWaker waker, final int part) {
        this.waker = waker;
        this.part = part;
    }

    /** Sleeps until the timeout or until {@link #wake} is called. An earlier call also counts. */
    protected abstract void sleep(long ns);

    /** Called by other threads. */
    protected abstract void wake(Thread sleeping);

    /**
     * Returns the threads that a duty cycle's work affects.
     *
     * @return a mask of {@link ThreadWaker} constants, which includes this thread if only it had work; 0 for none.
     */
    protected abstract int concerned(int workCount);

    final int part() {
        return part;
    }

    final void onMessage() {
        final Thread sleeping = drowsy;
        if (sleeping != null) {
            wake(sleeping);
        }
    }

    @Override
    public final void idle(final int workCount) {
        final int parts = concerned(workCount);
        if (parts != 0) {
            reset();
            waker.ring(this, parts);
            onPieces(pieces(workCount));
        }
        if (workCount <= 0) {
            poll();
        }
    }

    /** A wait inside a duty cycle, for an answer to what was done just before. */
    @Override
    public final void idle() {
        if (polls == 0) {
            waker.ring(this, ThreadWaker.ALL);
        }
        poll();
    }

    @Override
    public final void reset() {
        polls = 0;
        hurry.reset();
        if (isInAHurry && drowsy != null) {
            drowsy = null;
        }
    }

    /** How much a duty cycle did. */
    int pieces(final int workCount) {
        return 1;
    }

    private void onPieces(final int count) {
        pieces += count;
        if (pieces >= PIECES) {
            final long nowNs = waker.nanoTime();
            isInAHurry = nowNs - piecesSinceNs < HURRY_NS;
            piecesSinceNs = nowNs;
            pieces = 0;
        }
    }

    private void poll() {
        polls++;
        if (isInAHurry && polls <= FAST_POLLS) {
            hurry.idle();
        } else if (drowsy == null) {
            drowsy = Thread.currentThread();
        } else if (needsSecondCycle) {
            needsSecondCycle = false;
        } else {
            sleep(waker.longestNs(part));
            // Aeron's leader counts its own log toward a commit only in the cycle after the one that sees it grow.
            needsSecondCycle = part == ThreadWaker.CONSENSUS;
        }
    }
}
