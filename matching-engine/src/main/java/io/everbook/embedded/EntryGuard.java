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
        final Thread me = Thread.currentThread();
        final Thread other = inside.compareAndExchange(null, me);
        if (other != null) {
            throw refusal(other, me);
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

    /** For whoever only reads: what another thread changes meanwhile would come out torn. */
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

    /** Gives the exchange to a thread. */
    void own(final Thread thread) {
        enter();
        owner = thread;
        leave();
    }

    /** Gives the exchange to the caller's thread, when the thread that is inside has left. */
    void ownWhenLeft() {
        final Thread me = Thread.currentThread();
        while (!inside.compareAndSet(null, me)) {
            Thread.yield();
        }
        requireMine(me);
        owner = me;
        leave();
    }

    /** Takes the exchange from the thread that owns it, so that any may use it. */
    void disown() {
        owner = null;
    }

    /** Whether the exchange belongs to another thread than the caller's. */
    boolean isOwnedElsewhere() {
        return isOther(owner);
    }

    private static boolean isOther(final Thread thread) {
        return thread != null && thread != Thread.currentThread();
    }
}
