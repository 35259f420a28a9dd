package io.everbook.engine.extension.host;

import io.everbook.api.extension.Extension;
import io.everbook.engine.event.ExtensionPublisher;
import io.everbook.engine.extension.store.ExtensionState;
import io.everbook.engine.extension.store.ExtensionStates;
import io.everbook.engine.extension.store.UndoLog;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;

import java.util.Objects;
import java.util.function.BiFunction;

/**
 * Calls extensions, and keeps or discards all effects of a call together (EXT-4). A fault disables the extension; it is
 * reported at the end of the record. Only a read-only call can be made during another call.
 */
public final class Transaction {
    /** This many writes count as one unit of the budget. Reads are free, since an instance may cache them. */
    private static final int WRITES_PER_UNIT = 4;

    private final ExtensionStates extensions;
    private final UndoLog log;
    private final BalanceTable balances;
    private final Budget budget;
    private final ExtensionPublisher events;
    private Access access = Access.READ;
    private long calls;
    private int writes;

    Transaction(final EngineState state, final ExtensionPublisher events) {
        this.events = events;
        extensions = state.extensions();
        log = extensions.log();
        balances = state.ledger().balances();
        budget = state.budget();
    }

    /** What a call may do. Each includes those before it. */
    enum Access {
        READ, TABLES, EFFECTS, REQUESTS
    }

    /** Starts recording changes of tables and balances. */
    public void begin() {
        balances.watch();
        writes = 0;
    }

    /** Runs a call. Returns null if the extension has failed, in this call or before. */
    <A, R> R call(final Host host, final Access allowed, final BiFunction<Extension, A, R> call, final A argument) {
        if (host.hasFailed()) {
            return null;
        }
        final Access outerAccess = access;
        final ExtensionState outerWriter = log.writer();
        access = allowed;
        log.writer(allowed == Access.READ ? null : host.stored());
        try {
            final R result = Objects.requireNonNull(call.apply(host.instance(), argument), "a call returned null");
            return host.hasFailed() ? null : result;
        } catch (final Throwable ex) {
            if (log.isInChange() || Faults.isLocal(ex)) {
                throw ex;
            }
            host.fail(ex);
            return null;
        } finally {
            access = outerAccess;
            log.writer(outerWriter);
            charge(allowed == Access.READ ? 0 : log.takeWrites());
        }
    }

    private void charge(final int written) {
        calls += log.writer() == null ? 1 : 0;
        writes += written;
        budget.spend(1 + written / WRITES_PER_UNIT);
    }

    /** Changes whenever the engine regains control, after which books may change. */
    long calls() {
        return calls;
    }

    void require(final Host host, final Access needed) {
        log.requireWriter(host.stored());
        if (access.compareTo(needed) < 0) {
            throw new IllegalStateException(needed == Access.REQUESTS
                ? "requests are allowed only in onCommand and onTimer" : "this call can change only tables and timers");
        }
    }

    /** {@return the events of the last call, which the caller flushes after a commit} */
    public ExtensionPublisher events() {
        return events;
    }

    /** Keeps the changes. */
    public void commit() {
        log.commit();
        balances.keep();
        updateTimers();
    }

    /** Discards the changes and events, and returns whether there were any. */
    public boolean rollBack() {
        log.rollBack();
        balances.takeBack();
        updateTimers();
        return events.discard() + writes > 0;
    }

    /** Commits and publishes, or rolls back. Returns the argument. */
    boolean end(final boolean commits) {
        if (commits) {
            commit();
            events.flush();
        } else {
            rollBack();
        }
        return commits;
    }

    private void updateTimers() {
        for (int place = 0; place < extensions.count(); place++) {
            extensions.at(place).timers().update();
        }
    }
}
