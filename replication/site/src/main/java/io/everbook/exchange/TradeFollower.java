package io.everbook.exchange;

import io.everbook.api.EverbookException;
import io.everbook.api.TradeStore;
import io.everbook.journal.RegisteredReaders;
import io.everbook.logging.Log;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread that keeps a {@link TradeStore} up to date. After anything unexpected, it reads the store's position and
 * continues from there, so the store alone decides what has been delivered.
 */
final class TradeFollower implements AutoCloseable {
    private static final Log LOGGER = Log.of(Exchange.class);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** The interval at which the position is stored although there are no trades, and retention is released. */
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long WARNING_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private final String name;
    private final TradeStore store;
    private final Backend backend;
    private final Thread thread;
    private TradeCursor cursor;
    /** The store's position and its text, or null if it has to be read. */
    private StorePosition stored;
    private String text;
    private boolean wasBehind;
    private long progressNs = System.nanoTime() - PROGRESS_NS;
    private long warnedNs = System.nanoTime() - WARNING_NS;
    private volatile boolean isClosing;
    private volatile boolean isAbandoned;

    private TradeFollower(final String name, final TradeStore store, final Backend backend) {
        this.name = name;
        this.store = store;
        this.backend = backend;
        thread = new Thread(this::run, "everbook-follow-" + name);
        thread.setDaemon(true);
    }

    static TradeFollower start(final String name, final TradeStore store, final Backend backend) {
        RegisteredReaders.requireName(name);
        final TradeFollower follower = new TradeFollower(name, store, backend);
        follower.thread.start();
        return follower;
    }

    /** After a close, the thread ends as soon as it would have to wait. */
    private void run() {
        while (!isAbandoned) {
            final boolean isLast = isClosing;
            final long pauseNs = attempt();
            if (isLast && pauseNs > 0) {
                break;
            }
            // The store's code may have left an interrupt, which would close the files that the cursor opens.
            Thread.interrupted();
            LockSupport.parkNanos(pauseNs);
        }
        CloseHelper.quietClose(cursor);
    }

    /** Returns the time to wait before the next attempt. */
    private long attempt() {
        try {
            return backend.hasJournal() ? step() : IDLE_NS;
        } catch (final Throwable ex) {
            stored = null;
            wasBehind = false;
            if (!(ex instanceof StoreException)) {
                CloseHelper.quietClose(cursor);
                cursor = null;
            }
            if (System.nanoTime() - warnedNs >= WARNING_NS) {
                warnedNs = System.nanoTime();
                LOGGER.log(System.Logger.Level.ERROR, "the store \"" + name + "\" receives no trades, and is tried"
                    + " again every second: " + ex.getMessage(), ex);
            }
            return RETRY_NS;
        }
    }

    private long step() throws IOException {
        if (cursor == null) {
            cursor = new TradeCursor(backend.directory(), name);
        }
        if (stored == null && !findPosition()) {
            return RETRY_NS;
        }
        final int records = cursor.read();
        final boolean isProgressDue = System.nanoTime() - progressNs >= PROGRESS_NS;
        if (isProgressDue) {
            progressNs = System.nanoTime();
            cursor.release();
        }
        if (cursor.isAhead() && (isProgressDue || cursor.hasNews(stored))) {
            final TradeStore.Batch batch = cursor.batch(text, stored);
            backend.sync();
            if (!call(() -> store.store(batch))) {
                // Another instance is writing. The pause leaves the store to it for as long as it keeps up.
                stored = null;
                return RETRY_NS;
            }
            onStored(batch);
        }
        return records == 0 ? IDLE_NS : 0;
    }

    private boolean findPosition() {
        final boolean isActive = backend.isActive();
        // A store that another instance keeps up to date is always ahead, so an earlier position has to do.
        final boolean staysBehind = wasBehind && cursor.lastKept(StorePosition.parse(text)) == StorePosition.BEHIND;
        if (!wasBehind || staysBehind) {
            text = Objects.requireNonNullElse(call(store::position), "");
        }
        final StorePosition position = StorePosition.parse(text);
        final long lastKept = cursor.lastKept(position);
        wasBehind = lastKept == StorePosition.BEHIND;
        // A follower can apply a record before the leader does, so only a lasting lag is an error.
        if (isActive && staysBehind && wasBehind) {
            throw new StoreException("it has received record " + position.last().sequence() + " of generation "
                + position.last().generation() + ", which this instance's journal lacks", null);
        }
        if (!wasBehind) {
            cursor.continueAfter(lastKept, text.isEmpty());
            stored = position;
        }
        return stored != null;
    }

    private void onStored(final TradeStore.Batch batch) {
        if (batch.voidsRecords()) {
            LOGGER.warn("the store \"" + name + "\" has rolled back the records " + (batch.lastKept() + 1) + " to "
                + batch.lastVoided() + ", which a promotion has lost");
        }
        text = batch.to();
        stored = StorePosition.parse(text);
        cursor.continueAfter(stored.last().sequence(), false);
    }

    private static <T> T call(final Callable<T> method) {
        try {
            return method.call();
        } catch (final Throwable ex) {
            throw new StoreException("it threw " + ex, ex);
        } finally {
            Thread.interrupted();
        }
    }

    /** Lets the store receive the last trades, unless that takes too long. It then receives them after a restart. */
    @Override
    public void close() {
        isClosing = true;
        LockSupport.unpark(thread);
        if (Thread.currentThread() != thread) {
            CloseHelper.quietClose(() -> thread.join(CLOSE_TIMEOUT_MS));
        }
        isAbandoned = true;
    }

    /** A failure of the store, after which the cursor is still usable. */
    private static final class StoreException extends EverbookException {
        private static final long serialVersionUID = 1L;

        StoreException(final String message, final Throwable cause) {
            super(message, cause);
        }
    }
}
