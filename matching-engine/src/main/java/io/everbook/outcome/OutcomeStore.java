package io.everbook.outcome;

import io.everbook.api.EverbookException;
import io.everbook.api.JvmFlags;
import io.everbook.api.internal.CallGuard;
import io.everbook.journal.Platform;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Tails a journal and stores the outcomes of commands, the status of orders, and trades (OUT-1). Any process on the
 * machine can query its files with an {@link OutcomeReader}. The store is not on the command path, so it never blocks
 * matching.
 *
 * <p><b>Recovery.</b> The store holds only derived data. It resumes from its files if they hold complete records of
 * this journal with the same settings, and if it was closed, which syncs them, or the machine has not rebooted.
 * Otherwise it resumes from its last synced copy, for example after a power loss, a crash within a record, or the death
 * of a process that held one of its locks. It is rebuilt from the journal's first record if there is no copy, if its
 * files were deleted, or, with a larger size, if a map is full. Queries return LAGGING in the meantime. If disk space
 * is short or the journal is unreadable, the store reports that and retries every second.
 *
 * <p><b>Copies.</b> The store copies its files within its directory after {@link OutcomeConfig.Builder#recordsAgain}
 * records, and after an hour of record time. It pauses while it writes the copy to the page cache, and the copy doubles
 * its disk use. Its registered reader keeps all journal records after the copy from being deleted.
 *
 * <p><b>Completeness.</b> Every response names the first sequence that the store has applied; 1 means the whole
 * history. If the start of the journal had been deleted when the store was built, earlier data is UNKNOWN or FORGOTTEN.
 * An older order is known from its next event on, without the fields that only its acceptance has. An older session is
 * known from its next decided command or logon on, and is visible to its participant from its next logon on. PENDING
 * and NEVER_SEQUENCED are returned only for sessions whose command numbers are known.
 *
 * <p>Run this {@link Agent} on one thread with an idle strategy. It does not allocate in steady state. Chronicle Map
 * requires a Java runtime that includes the compiler module, such as a JDK. A concurrent call throws and has no effect.
 */
public final class OutcomeStore implements Agent, AutoCloseable {
    private static final int RECORDS_A_TURN = 256;
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final CallGuard guard = CallGuard.ofFiles("the outcome store", this::closeNow);
    private final OutcomeConfig config;
    private final NanoClock clock;
    private OpenStore store;
    private long[] larger;
    private long nextTryNs;
    private long nextCheckNs;
    private String lastMessage = "";
    private volatile long sequence = -1;

    /**
     * Creates a store, whose files are opened by the first calls of {@link #doWork()}.
     *
     * @param config the settings.
     */
    public OutcomeStore(final OutcomeConfig config) {
        this(config, SystemNanoClock.INSTANCE);
    }

    OutcomeStore(final OutcomeConfig config, final NanoClock clock) {
        JvmFlags.require();
        Platform.loadLibraries(config.directory());
        this.config = config;
        this.clock = clock;
        nextTryNs = clock.nanoTime();
    }

    /**
     * Opens the store if necessary, and otherwise applies a batch of available records.
     *
     * @return the number of records applied, 1 if the store was opened, or 0 if there was nothing to do.
     */
    @Override
    public int doWork() {
        if (!guard.enterIfOpen()) {
            return 0;
        }
        try {
            return store == null ? open() : follow();
        } catch (final RuntimeException | InternalError e) {
            abandon(e);
            return 0;
        } finally {
            sequence = store == null ? -1 : store.applied();
            guard.leave();
        }
    }

    private int open() {
        if (clock.nanoTime() - nextTryNs < 0) {
            return 0;
        }
        ValueClasses.load();
        store = new OpenStore(config, larger);
        larger = null;
        if (store.beginsAgain() != null) {
            report("the outcome store in " + config.directory() + " " + store.beginsAgain());
        }
        nextCheckNs = clock.nanoTime() + CHECK_NS;
        return 1;
    }

    private int follow() {
        int applied = 0;
        while (applied < RECORDS_A_TURN && store.applyNext()) {
            applied++;
        }
        if (clock.nanoTime() - nextCheckNs >= 0) {
            requireInPlace();
            store.sync();
        }
        return applied;
    }

    private void requireInPlace() {
        nextCheckNs = clock.nanoTime() + CHECK_NS;
        if (!store.isInPlace()) {
            throw StoreException.unusable("its files are gone", null);
        }
    }

    private void abandon(final Throwable reason) {
        if (reason instanceof StoreException exception && exception.full() != null) {
            larger = store.larger(exception.full());
        }
        if (store != null) {
            store.distrustCopy();
        }
        CloseHelper.quietClose(store);
        store = null;
        nextTryNs = clock.nanoTime() + RETRY_NS;
        report("the outcome store in " + config.directory() + " must be reopened: " + reason.getMessage());
    }

    private void report(final String message) {
        if (!message.equals(lastMessage)) {
            lastMessage = message;
            config.messages().accept(message);
        }
    }

    /**
     * Returns the store's progress. Any thread may call this method.
     *
     * @return the last completely applied sequence, or -1 while the store is not open.
     */
    public long sequence() {
        return sequence;
    }

    @Override
    public String roleName() {
        return "outcome-store";
    }

    @Override
    public void onClose() {
        close();
    }

    /**
     * Closes the store's files, from which the next run resumes. Any thread may call this method, which waits for a
     * duty cycle in progress.
     *
     * @throws EverbookException if a file cannot be closed.
     */
    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        sequence = -1;
        CloseHelper.close(store);
        store = null;
    }
}
