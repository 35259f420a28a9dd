package io.everbook.testkit.fault.network;

import java.util.concurrent.atomic.AtomicBoolean;

/** A handle to a link fault, which stays active until it is lifted, independently of other faults. Thread-safe. */
public final class ActiveLinkFault implements AutoCloseable {
    private final AtomicBoolean lifted = new AtomicBoolean();
    private final Runnable lift;

    ActiveLinkFault(final Runnable lift) {
        this.lift = lift;
    }

    /** Lifts the fault; returns when that is done. Lifting it again, or after everything was healed, does nothing. */
    @Override
    public void close() {
        if (lifted.compareAndSet(false, true)) {
            lift.run();
        }
    }
}
