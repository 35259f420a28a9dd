package io.everbook.embedded;

import io.everbook.api.EverbookException;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Admits one thread at a time into the exchange, and throws on concurrent or re-entrant calls. It publishes each
 * thread's writes to the next, so the exchange can change threads between calls. Once a thread owns the exchange, all
 * other threads are refused.
 */
final class EntryGuard {
    private final AtomicReference<Thread> inside = new AtomicReference<>();
    private volatile Thread owner;

    void enter() {
        requireNotElsewhere();
        final Thread me = Thread.currentThread();
        Thread other = inside.compareAndExchange(null, me);
        while (other != null) {
            if (other == me || owner != me) {
                throw refusal(other, me);
            }
            // The other thread passed its check before this one became the owner, and is about to leave.
            Thread.yield();
            other = inside.compareAndExchange(null, me);
        }
        requireMine(me);
    }

    private void requireMine(final Thread me) {
        final Thread mine = owner;
        if (mine != null && mine != me) {
            leave();
            throw notYours(mine);
        }
    }

    /** Guards read-only calls, which would see inconsistent state while another thread changes it. */
    void requireNotElsewhere() {
        final Thread thread = owner;
        if (isOther(thread)) {
            throw notYours(thread);
        }
    }

    private static EverbookException notYours(final Thread thread) {
        return new EverbookException("the exchange runs on its own thread, " + thread.getName()
            + ", and no other thread may call it: use EmbeddedExchange.submitter for commands and"
            + " EmbeddedExchange.call for queries");
    }

    void requireOutside() {
        final Thread me = Thread.currentThread();
        if (inside.get() == me) {
            throw refusal(me, me);
        }
    }

    void leave() {
        inside.setRelease(null);
    }

    private static EverbookException refusal(final Thread other, final Thread me) {
        return new EverbookException(other == me
            ? "a listener called back into the exchange: make the call after the listener has returned"
            : "another thread is inside the exchange, " + other.getName() + ", and only one thread may use it at a"
                + " time: use EmbeddedExchange.submitter to submit from several threads");
    }

    /** Makes a thread the owner of the exchange. */
    void own(final Thread thread) {
        enter();
        owner = thread;
        leave();
    }

    /** Makes the calling thread the owner, once any call in progress has returned. */
    void ownWhenLeft() {
        final Thread me = Thread.currentThread();
        requireNotElsewhere();
        while (!inside.compareAndSet(null, me)) {
            Thread.yield();
            requireNotElsewhere();
        }
        requireMine(me);
        owner = me;
        leave();
    }

    /** Clears the owner, so that any thread may use the exchange. */
    void disown() {
        owner = null;
    }

    /** Whether the exchange belongs to another thread than the caller's. */
    boolean isOwnedElsewhere() {
        return isOther(owner);
    }

    /** Whether the exchange belongs to the caller's thread. */
    boolean isOwnedHere() {
        return owner == Thread.currentThread();
    }

    private static boolean isOther(final Thread thread) {
        return thread != null && thread != Thread.currentThread();
    }
}
