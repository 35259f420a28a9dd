package io.everbook.testkit.verify.run;

import io.everbook.api.EverbookException;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.Fault;
import io.everbook.testkit.verify.fault.FaultKind;

import java.util.concurrent.TimeUnit;

/** A handle to an injected fault, with which a script ends the fault and waits for recovery. */
public final class ActiveFault {
    /** The maximum time by which the end of a fault is postponed. */
    public static final long RIPE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long DUMP_MS = 500;
    private static final long RECOVERY_MS = 90_000;
    private final RunContext context;
    private final FaultKind kind;
    private final Fault fault;
    private final FaultRecord record;
    private final long struckNs;
    private boolean lifted;

    ActiveFault(final RunContext context, final FaultKind kind, final Fault fault, final FaultRecord record) {
        this.context = context;
        this.kind = kind;
        this.fault = fault;
        this.record = record;
        this.struckNs = System.nanoTime();
    }

    /** {@return the name of the affected site, or a description if the fault does not target a site} */
    public String target() {
        return fault.target();
    }

    public FaultKind kind() {
        return kind;
    }

    /** {@return the record of the fault} */
    public FaultRecord record() {
        return record;
    }

    /** Keeps the fault active for a given time. */
    public ActiveFault last(final long ms) {
        context.steady(ms);
        return this;
    }

    /**
     * Runs the fault's periodic action.
     *
     * @return whether the fault is still active.
     */
    boolean tick() {
        if (!lifted) {
            fault.tick(context.targets(), System.nanoTime() - struckNs);
        }
        return !lifted;
    }

    /** Keeps the fault active for its planned duration. */
    public ActiveFault last() {
        return last(TimeUnit.NANOSECONDS.toMillis(fault.holdNs()));
    }

    /** Removes the fault. */
    public ActiveFault lift() {
        if (!lifted) {
            context.watch(fault::isRipe, TimeUnit.NANOSECONDS.toMillis(RIPE_NS));
            lifted = true;
            fault.end(context.targets());
            record.lifted(System.nanoTime());
        }
        return this;
    }

    /** Waits until the target has recovered. */
    public void recover() {
        lift();
        if (!context.watch(() -> fault.isOver(context.targets()), RECOVERY_MS)) {
            context.targets().sites().forEach(SiteProcess::printThreads);
            context.steady(DUMP_MS);
            throw new EverbookException(
                kind.label() + " on " + fault.target() + ": no recovery within " + RECOVERY_MS + " ms");
        }
        over();
        fault.complaints().forEach(what -> context.complain(kind.label() + ": " + what));
    }

    /** Closes the fault's record, although the fault stays active. */
    public void over() {
        record.over(System.nanoTime());
    }
}
