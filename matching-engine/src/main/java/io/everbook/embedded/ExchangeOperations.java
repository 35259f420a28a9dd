package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.CallGuard;
import io.everbook.api.internal.NotInlined;
import io.everbook.journal.JournalWriter;
import io.everbook.logging.FatalErrors;
import io.everbook.logging.Log;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Admits the calls that change an embedded exchange. Each call enters the {@link EntryGuard}, checks the disk space,
 * runs in the {@link ExchangeCore}, and rethrows the exception of any listener. The first fatal error is reported as
 * the failing call returns. {@link EmbeddedExchange} documents the operations.
 */
final class ExchangeOperations {
    private final EmbeddedConfig config;
    private final JournalWriter journal;
    private final EntryGuard guard;
    private final SpaceGuard space;
    private final ExchangeCore core;
    private final EventDelivery delivery;
    private final LogonHandler logons;
    private EverbookException stop;
    private volatile boolean isFailureReported;
    private volatile boolean closed;

    ExchangeOperations(
        final EmbeddedConfig config, final JournalWriter journal, final EntryGuard guard, final ExchangeCore core) {
        this.config = config;
        this.journal = journal;
        this.guard = guard;
        this.core = core;
        space = new SpaceGuard(config);
        delivery = core.delivery();
        logons = new LogonHandler(this, core, journal.directory());
    }

    void start() {
        if (!space.isEnough()) {
            throw space.stop();
        }
        core.recover();
        space.start();
    }

    EmbeddedSession logon(final int session, final long lastEventSeen, final EventListener listener) {
        enter();
        try {
            requireSpace();
            final EmbeddedSession logged = logons.logon(session, lastEventSeen, listener);
            delivery.throwIfAnyThrew();
            return logged;
        } finally {
            leave();
        }
    }

    void logoff(final EmbeddedSession session) {
        enter();
        try {
            requireSpace();
            core.disconnect(session);
            delivery.throwIfAnyThrew();
        } finally {
            leave();
        }
    }

    @NotInlined
    long submit(final EmbeddedSession session, final Command<?> command) {
        enter();
        try {
            final int template = command.templateId();
            final long refusal = refusal(session, template);
            return refusal < 0 ? refusal : decided(core.decide(session, template, command));
        } finally {
            leave();
        }
    }

    int submit(final CommandBatch batch) {
        guard.enter();
        batch.begin();
        requireOpen();
        try {
            return (int) decided(batch.decide(core.engine().lookahead(), config.clock()));
        } finally {
            leave();
        }
    }

    /** Decides one command of a batch that is being submitted, and returns its result. */
    @NotInlined
    long decide(
        final EmbeddedSession sender, final long timeNs, final UnsafeBuffer command, final int offset,
        final int length) {
        final int template = ExchangeCore.templateId(command.addressOffset() + offset);
        final long refusal = refusal(sender, template);
        if (refusal < 0) {
            return refusal;
        }
        try {
            core.prepare(template);
            return core.decide(sender, timeNs, command, offset, length);
        } catch (final RuntimeException e) {
            if (!isAlive()) {
                throw e;
            }
            delivery.throwLater(e);
            return CommandBatch.FAILED;
        }
    }

    void requireOutside() {
        guard.requireOutside();
    }

    void remark(final UnsafeBuffer command) {
        enter();
        try {
            requireSpace();
            core.remark(command);
            decided(0);
        } finally {
            leave();
        }
    }

    private long refusal(final EmbeddedSession session, final int templateId) {
        if (session.isClosed()) {
            return TradingSession.CLOSED;
        }
        requireSpace();
        return space.takes(templateId) ? 0 : TradingSession.NO_SPACE;
    }

    private long decided(final long number) {
        snapshotIfDue();
        delivery.throwIfAnyThrew();
        return number;
    }

    private void snapshotIfDue() {
        if (space.isAmple()) {
            core.snapshotIfDue();
        }
    }

    int poll() {
        enter();
        try {
            final boolean isWorkDue = core.isWorkDue();
            if (isWorkDue) {
                requireSpace();
                core.doWhatIsDue();
                snapshotIfDue();
            } else {
                core.engine().useIdleTime();
            }
            final int commands = core.commitIfDue() + markSafe(false);
            delivery.throwIfAnyThrew();
            return isWorkDue ? commands + 1 : commands;
        } finally {
            leave();
        }
    }

    void commit() {
        enter();
        try {
            core.commit();
            markSafe(true);
            delivery.throwIfAnyThrew();
        } finally {
            leave();
        }
    }

    private int markSafe(final boolean mayBlock) {
        if (!core.isMarkAwaited()) {
            return 0;
        }
        requireSpace();
        return core.markSafe(mayBlock);
    }

    CompletableFuture<Path> snapshot() {
        enter();
        try {
            requireSpace();
            if (!space.isAmple()) {
                throw new EverbookException("cannot write a snapshot in " + config.snapshots() + ": the remaining disk"
                    + " space is reserved for cancels; free disk space, then try again");
            }
            final CompletableFuture<Path> file = core.snapshot();
            delivery.throwIfAnyThrew();
            return file;
        } finally {
            leave();
        }
    }

    private void requireSpace() {
        space.update();
        if (!space.isEnough()) {
            stop = space.stop();
            closeNow();
            throw stop;
        }
    }

    /** Closes the exchange and reports a fatal error, because its thread ends. It is called on that thread. */
    void fail(final Throwable cause) {
        if (!closed) {
            enter();
            try {
                stop = new EverbookException(Category.FATAL, "the thread of the exchange in " + config.directory()
                    + " has ended: open the exchange again", cause);
                closeNow();
            } finally {
                leave();
            }
        }
    }

    private void enter() {
        guard.enter();
        requireOpen();
    }

    private void requireOpen() {
        if (closed) {
            guard.leave();
            throw stop == null ? new EverbookException("the exchange in " + config.directory() + " is closed") : stop;
        }
    }

    /** Leaves the guard before it reports a failure, so that the handler can close the exchange. */
    private void leave() {
        final Throwable failure = stop == null ? core.failure() : stop;
        if (failure == null || isFailureReported) {
            guard.leave();
        } else {
            isFailureReported = true;
            guard.leave();
            report(failure);
        }
    }

    private void report(final Throwable failure) {
        try {
            Log.of(EmbeddedExchange.class).fatal("the exchange in " + config.directory() + " has stopped: " + failure);
        } finally {
            FatalErrors.deliver(config.fatalErrorHandler(), failure);
        }
    }

    boolean isAlive() {
        return !closed && !isFailureReported && core.failure() == null;
    }

    /** Stops the exchange's thread first, which completes its queued requests. */
    void close(final ExchangeThread thread) {
        if (!closed) {
            guard.requireOutside();
            thread.close();
            enter();
            try {
                closeNow();
            } finally {
                guard.leave();
                thread.end();
            }
            delivery.throwIfAnyThrew();
        }
    }

    private void closeNow() {
        closed = true;
        final boolean isInterrupted = Thread.interrupted();
        try {
            CloseHelper.closeAll(space, core, journal);
        } finally {
            CallGuard.restoreInterrupt(isInterrupted);
        }
    }
}
