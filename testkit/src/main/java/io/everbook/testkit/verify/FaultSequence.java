package io.everbook.testkit.verify;

import io.everbook.api.EverbookException;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.Fault;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.FaultRecord;
import io.everbook.testkit.verify.run.RunContext;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Injects faults one after another from a shuffled list of kinds, so that all kinds occur equally often. A fault's
 * random choices depend on the seed and its position in the sequence, not on timing.
 */
final class FaultSequence {
    private static final long MAX_PAUSE_MS = 900;
    private static final int BURST = 24;
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(240);
    private final List<FaultKind> deck = new ArrayList<>();
    private final List<FaultKind> kinds;
    private final SplittableRandom random;
    private final RunContext context;
    private int quota;
    private int dealt;
    private long nextNs;
    private FaultKind kind;
    private Fault fault;
    private FaultRecord record;
    private long struckNs;
    private boolean lifted;
    private long liftedNs;

    /**
     * Creates the sequence.
     *
     * @param kinds the kinds of fault to inject.
     * @param random a dedicated source of randomness.
     * @param context the running test.
     */
    FaultSequence(final List<FaultKind> kinds, final SplittableRandom random, final RunContext context) {
        this.kinds = kinds;
        this.random = random;
        this.context = context;
    }

    /**
     * Begins a period.
     *
     * @param count the number of faults in the period.
     */
    void begin(final int count) {
        quota = kinds.isEmpty() ? 0 : count;
        nextNs = System.nanoTime();
    }

    /** {@return whether a fault is active or in recovery} */
    boolean isFaulty() {
        return fault != null;
    }

    /** {@return how many times every kind has been injected, which is unbounded if there are no kinds} */
    int rounds() {
        return kinds.isEmpty() ? Integer.MAX_VALUE : dealt / kinds.size();
    }

    boolean isDone() {
        return fault == null && quota == 0;
    }

    /**
     * Injects a fault, ends it or checks its recovery, whichever is due.
     *
     * @param nowNs the time.
     * @param other the concurrent sequence, whose fault may delay the next one here.
     */
    void duty(final long nowNs, final FaultSequence other) {
        if (fault == null) {
            if (quota > 0 && nowNs - nextNs >= 0 && context.targets().leader().isPresent()) {
                strikeUnlessExcluded(other);
            }
        } else if (!lifted) {
            last(nowNs);
        } else if (fault.isOver(context.targets())) {
            end(nowNs);
        } else if (nowNs - liftedNs > RECOVERY_NS) {
            context.targets().sites().forEach(SiteProcess::printThreads);
            throw new EverbookException(kind.label() + " on " + fault.target() + " ended "
                + TimeUnit.NANOSECONDS.toSeconds(RECOVERY_NS) + " s ago, but the run is still waiting for "
                + fault.awaited() + "; site states: "
                + context.targets().sites().stream().map(SiteProcess::state).toList());
        }
    }

    /** Whether the current fault starts a new generation. */
    boolean changesMembers() {
        return fault != null && kind.changesMembers();
    }

    /** Adds a fault to the period if none is left. */
    void extend() {
        if (isDone() && !kinds.isEmpty()) {
            quota = 1;
        }
    }

    /** Ends the period with the current fault. */
    void finish() {
        quota = 0;
    }

    private void strikeUnlessExcluded(final FaultSequence other) {
        final FaultKind next = peek();
        if (!other.isFaulty() || !next.excludes(other.kind) && !other.kind.excludes(next)) {
            strike();
        }
    }

    private void strike() {
        quota--;
        dealt++;
        kind = deck.remove(deck.size() - 1);
        fault = kind.make(random.split());
        lifted = false;
        record = context.strike(kind, fault, random.nextBoolean() ? BURST : 0).record();
        struckNs = System.nanoTime();
    }

    private void last(final long nowNs) {
        final long lastNs = nowNs - struckNs;
        if (lastNs >= fault.holdNs() && (fault.isRipe() || lastNs - fault.holdNs() > ActiveFault.RIPE_NS)) {
            fault.end(context.targets());
            lifted = true;
            liftedNs = System.nanoTime();
            record.lifted(liftedNs);
        } else {
            fault.tick(context.targets(), lastNs);
        }
    }

    private void end(final long nowNs) {
        record.over(nowNs);
        fault.complaints().forEach(what -> context.complain(kind.label() + ": " + what));
        fault = null;
        nextNs = nowNs + TimeUnit.MILLISECONDS.toNanos(random.nextLong(MAX_PAUSE_MS));
    }

    private FaultKind peek() {
        if (deck.isEmpty()) {
            deck.addAll(kinds);
            for (int i = deck.size() - 1; i > 0; i--) {
                final int other = random.nextInt(i + 1);
                deck.set(i, deck.set(other, deck.get(i)));
            }
        }
        return deck.get(deck.size() - 1);
    }
}
