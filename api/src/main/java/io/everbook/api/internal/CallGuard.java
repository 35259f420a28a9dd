package io.everbook.api.internal;

import io.everbook.api.EverbookException;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Admits one thread at a time into an object that is not thread-safe, and releases the object's resources only while no
 * call uses them. Calls may be nested, as those of a listener are. The guard publishes each thread's writes to the
 * next, so the object can change threads between calls. A call costs one atomic instruction, and does not allocate.
 */
public final class CallGuard {
    private static final long CLOSE_TIMEOUT_S = 10;
    private static final long PAUSE_NS = 100_000;

    private final AtomicReference<Thread> inside = new AtomicReference<>();
    private final String subject;
    private final boolean defersInterrupts;
    private AutoCloseable resources;
    private int nested;
    private boolean wasInterrupted;
    private volatile boolean isClosed;
    private volatile boolean isReleasedOnLeaving;

    private CallGuard(final String subject, final AutoCloseable resources, final boolean defersInterrupts) {
        this.subject = subject;
        this.resources = resources;
        this.defersInterrupts = defersInterrupts;
    }

    /** Creates the guard of an object that is never closed. The subject names the object in messages. */
    public static CallGuard of(final String subject) {
        return of(subject, null);
    }

    /** Creates the guard of an object whose resources {@link #close} releases. */
    public static CallGuard of(final String subject, final AutoCloseable resources) {
        return new CallGuard(subject, resources, false);
    }

    /** Creates a guard that also hides a pending interrupt during each call, because it would close a file channel. */
    public static CallGuard ofFiles(final String subject, final AutoCloseable resources) {
        return new CallGuard(subject, resources, true);
    }

    /** Begins a call, which {@link #leave} must end. Throws if the object is closed or another thread is inside. */
    public void enter() {
        if (!enterIfOpen()) {
            throw closed();
        }
    }

    /** Does the same as {@link #enter}, but returns false if the object is closed. */
    public boolean enterIfOpen() {
        final Thread me = Thread.currentThread();
        if (inside.getPlain() == me) {
            nested++;
            return true;
        }
        final Thread other = inside.compareAndExchange(null, me);
        if (isClosed) {
            inside.compareAndSet(me, null);
            return false;
        }
        if (other != null) {
            throw inUse(subject, other);
        }
        wasInterrupted = defersInterrupts && Thread.interrupted();
        return true;
    }

    /** Ends a call. */
    public void leave() {
        if (nested > 0) {
            nested--;
            return;
        }
        restoreInterrupt(wasInterrupted);
        if (isReleasedOnLeaving) {
            release();
        } else {
            inside.setRelease(null);
        }
    }

    /** Throws if the object is closed. It serves calls that exclude other threads in another way. */
    public void requireOpen() {
        if (isClosed && inside.get() != Thread.currentThread()) {
            throw closed();
        }
    }

    /**
     * Refuses further calls, and releases the resources once. Any thread may call this method. It waits for another
     * thread's call to end. If it is called from within a call, the resources are released when that call ends.
     */
    public void close() {
        isClosed = true;
        if (inside.get() == Thread.currentThread()) {
            isReleasedOnLeaving = true;
            return;
        }
        final long startNs = System.nanoTime();
        while (!inside.compareAndSet(null, Thread.currentThread())) {
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(CLOSE_TIMEOUT_S)) {
                isReleasedOnLeaving = true;
                throw new EverbookException(subject + " is not closed yet, because another thread's call has not"
                    + " returned within " + CLOSE_TIMEOUT_S + " s; it is closed when that call returns");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        release();
    }

    private void release() {
        final AutoCloseable open = resources;
        final boolean isInterrupted = Thread.interrupted();
        resources = null;
        try {
            CloseHelper.close(open);
        } finally {
            inside.setRelease(null);
            restoreInterrupt(isInterrupted);
        }
    }

    /** Sets the calling thread's interrupt status again, given the result of {@link Thread#interrupted}. */
    public static void restoreInterrupt(final boolean wasInterrupted) {
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** {@return the exception for a call that overlaps another thread's} */
    public static EverbookException inUse(final String subject, final Thread other) {
        return new EverbookException(subject + " is in use by thread " + other.getName() + ", and only one thread may"
            + " use it at a time: give each thread its own, or make all calls on one thread");
    }

    private EverbookException closed() {
        return new EverbookException(subject + " is closed");
    }
}
