package io.everbook.site.aeron.idle;

import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/** The idle strategy of a thread that waits only for other threads of its site, and can therefore park. */
public final class ParkingSleeper extends Sleeper {
    private static final int MOST_PIECES = 8;

    private final IntSupplier concerned;

    /**
     * Creates the idle strategy of a component.
     *
     * @param concerned supplies the components to wake after this one has done work.
     */
    public ParkingSleeper(final ThreadWaker waker, final int part, final IntSupplier concerned) {
        super(waker, part);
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
