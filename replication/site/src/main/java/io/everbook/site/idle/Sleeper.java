package io.everbook.site.idle;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * How a thread of a site idles: it sleeps until the {@link ThreadWaker} rings or its longest sleep is over, and rings
 * for those whom it concerns when it did something itself. No ring is lost: one that comes while the thread works or
 * looks around ends its next sleep at once.
 *
 * <p>Under full load a ring would come at once, and cost whoever rings more than the work that it brings. So a thread
 * that finds work again and again looks around for longer first, as Aeron's do, and work gathers meanwhile.
 *
 * <p>Used by its own thread, but for {@link #hear}.
 */
public abstract class Sleeper implements IdleStrategy {
    static final int LOOKS_IN_A_HURRY = 25;
    static final int PIECES = 64;
    private static final long HURRY_NS = PIECES * TimeUnit.MICROSECONDS.toNanos(100);

    private final IdleStrategy hurry = new BackoffIdleStrategy(10, 5, 1_000, 50_000);
    private final ThreadWaker alarm;
    private final int part;
    private volatile Thread drowsy;
    private int looks;
    private int pieces;
    private long piecesSinceNs;
    private boolean isInAHurry;

    /** Creates the idle strategy of one thread, named by a constant of {@link ThreadWaker}. */
    public Sleeper(final ThreadWaker alarm, final int part) {
        this.alarm = alarm;
        this.part = part;
    }

    /** Until the time is over or {@link #wake} was called, be it before. */
    protected abstract void sleep(long ns);

    /** Called by other threads. */
    protected abstract void wake(Thread sleeping);

    /**
     * Whom it concerns what a duty cycle did.
     *
     * @return parts of {@link ThreadWaker}, this one among them where it alone had work; 0 for nobody.
     */
    protected abstract int concerned(int workCount);

    final int part() {
        return part;
    }

    final void hear() {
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
            alarm.ring(this, parts);
            onPieces(pieces(workCount));
        }
        if (workCount <= 0) {
            look();
        }
    }

    /** A wait inside a duty cycle, for an answer to what was done just before. */
    @Override
    public final void idle() {
        if (looks == 0) {
            alarm.ring(this, ThreadWaker.ALL);
        }
        look();
    }

    @Override
    public final void reset() {
        looks = 0;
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
            final long nowNs = alarm.nanoTime();
            isInAHurry = nowNs - piecesSinceNs < HURRY_NS;
            piecesSinceNs = nowNs;
            pieces = 0;
        }
    }

    private void look() {
        looks++;
        if (isInAHurry && looks <= LOOKS_IN_A_HURRY) {
            hurry.idle();
        } else if (drowsy == null) {
            drowsy = Thread.currentThread();
        } else {
            sleep(alarm.longestNs(part));
        }
    }
}
