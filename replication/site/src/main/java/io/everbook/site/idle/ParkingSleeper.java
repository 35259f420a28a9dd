package io.everbook.site.idle;

import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/**
 * The idling of a thread that waits for the other threads of its site alone.
 */
public final class ParkingSleeper extends Sleeper {
    private static final int MOST_PIECES = 8;

    private final IntSupplier concerned;

    /**
     * Creates the idling of a part.
     *
     * @param alarm     of the site.
     * @param part      of it.
     * @param concerned which parts it concerns when this one did something.
     */
    public ParkingSleeper(final ThreadWaker alarm, final int part, final IntSupplier concerned) {
        super(alarm, part);
        this.concerned = concerned;
    }

    @Override
    protected int concerned(final int workCount) {
        return workCount > 0 ? part() | concerned.getAsInt() : 0;
    }

    /** The archive counts bytes. */
    @Override
    protected int pieces(final int workCount) {
        return Math.min(workCount, MOST_PIECES);
    }

    @Override
    protected void sleep(final long ns) {
        LockSupport.parkNanos(ns);
    }

    @Override
    protected void wake(final Thread sleeping) {
        LockSupport.unpark(sleeping);
    }
}
