package io.everbook.testkit.verify;

import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The main phase of a random fault run. Each period injects a random number of faults, and a quarter of the periods
 * inject none. After each period all faults end, and every command in doubt must be resolved.
 */
final class SafetyPhase {
    private static final long QUIET_MS = 1_500;
    private static final long RESOLVE_MS = 30_000;
    private static final int MIN_ROUNDS = 3;
    private static final long ROUND_NS = TimeUnit.MINUTES.toNanos(10);
    /** The maximum time by which periods without a fault extend a run. */
    private static final long MAX_EXTENSION_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_SITE_FAULTS = 4;
    private static final int MAX_OTHER_FAULTS = 5;
    private final Predicate<RunContext> atPeriodsEnd;
    private final SplittableRandom random;
    private final RunContext context;
    private final FaultTargets targets;
    private final FaultSequence siteFaults;
    private final FaultSequence otherFaults;
    private long faultyNs;
    private long periods;
    private long checkingNs;

    /**
     * Creates the phase.
     *
     * @param kinds the kinds of fault to inject.
     * @param atPeriodsEnd called after each period; returns whether to continue.
     */
    SafetyPhase(final RunContext context, final List<FaultKind> kinds, final Predicate<RunContext> atPeriodsEnd) {
        this.random = context.random().split();
        this.context = context;
        this.targets = context.targets();
        this.atPeriodsEnd = atPeriodsEnd;
        this.siteFaults = new FaultSequence(injectable(FaultKind.ofSites(), kinds), random.split(), context);
        this.otherFaults = new FaultSequence(injectable(FaultKind.ofOthers(), kinds), random.split(), context);
    }

    /**
     * Runs the phase until the time is over and every kind of fault has been injected often enough.
     *
     * @param wantedNs the total time with a fault active or in recovery.
     * @return false if the phase was stopped early.
     */
    boolean run(final long wantedNs) {
        final int rounds = (int) Math.min(MIN_ROUNDS, (wantedNs + ROUND_NS / 2) / ROUND_NS);
        final long endNs = System.nanoTime() + wantedNs + MAX_EXTENSION_NS;
        final BooleanSupplier isComplete = () -> siteFaults.rounds() >= rounds && otherFaults.rounds() >= rounds
            && (faultyNs >= wantedNs || System.nanoTime() - checkingNs - endNs > 0);
        boolean goOn = true;
        while (goOn && !isComplete.getAsBoolean()) {
            targets.trimDisks();
            targets.snapshot();
            if (periods++ > 0 && random.nextInt(4) == 0) {
                context.steady(QUIET_MS);
            } else {
                period(isComplete);
            }
            context.resolve(RESOLVE_MS);
            final long checkStartNs = System.nanoTime();
            goOn = atPeriodsEnd.test(context);
            checkingNs += System.nanoTime() - checkStartNs;
        }
        return goOn;
    }

    long faultyNs() {
        return faultyNs;
    }

    /** Kinds that this host cannot inject cause a warning, both immediately and in the report. */
    private List<FaultKind> injectable(final List<FaultKind> all, final List<FaultKind> wanted) {
        final List<FaultKind> kinds = all.stream().filter(wanted::contains).toList();
        kinds.stream().filter(kind -> kind.unavailable() != null)
            .forEach(kind -> context.warn("NOT INJECTED: " + kind.label(), kind.unavailable()));
        return kinds.stream().filter(kind -> kind.unavailable() == null).toList();
    }

    private void period(final BooleanSupplier isComplete) {
        siteFaults.begin(1 + random.nextInt(MAX_SITE_FAULTS));
        otherFaults.begin(1 + random.nextInt(MAX_OTHER_FAULTS));
        final boolean snapshotLater = random.nextBoolean();
        boolean taken = false;
        while (!siteFaults.isDone() || !otherFaults.isDone()) {
            final long nowNs = System.nanoTime();
            final boolean faulty = siteFaults.isFaulty() || otherFaults.isFaulty();
            context.poll();
            siteFaults.duty(nowNs, otherFaults);
            otherFaults.duty(nowNs, siteFaults);
            if (isComplete.getAsBoolean()) {
                siteFaults.finish();
                otherFaults.finish();
            } else if (siteFaults.changesMembers()) {
                otherFaults.extend();
            }
            Waiting.pause();
            faultyNs += faulty ? System.nanoTime() - nowNs : 0;
            if (snapshotLater && !taken && siteFaults.isFaulty()) {
                targets.snapshot();
                taken = true;
            }
        }
    }
}
