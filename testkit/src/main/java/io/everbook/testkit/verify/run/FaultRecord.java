package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.verify.fault.FaultKind;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The record of one injected fault. Times come from {@link System#nanoTime()}. */
public final class FaultRecord {
    private static final long UNSET = Long.MAX_VALUE;
    private static final long START_NS = TimeUnit.SECONDS.toNanos(15);
    private final FaultKind kind;
    private final String target;
    private final long struckNs;
    private final int inFlight;
    private final boolean overlapping;
    private final LogWindow window;
    private boolean takesQuorum;
    private long liftedNs = UNSET;
    private long overNs = UNSET;
    private long gapNs;

    /**
     * Records an injected fault.
     *
     * @param inFlight the number of commands in flight at that moment.
     * @param overlapping whether another fault was active.
     */
    FaultRecord(
        final FaultKind kind, final String target, final int inFlight, final boolean overlapping,
        final LogWindow window) {
        this.kind = kind;
        this.target = target;
        this.struckNs = System.nanoTime();
        this.inFlight = inFlight;
        this.overlapping = overlapping;
        this.window = window;
        this.takesQuorum = kind.takesQuorum();
    }

    /** Records that a script has stopped another member, so that there is no quorum while this fault is active. */
    public void quorumRemoved() {
        takesQuorum = true;
    }

    /**
     * Records that the fault was removed.
     *
     * @param nowNs the current {@link System#nanoTime()}.
     */
    public void lifted(final long nowNs) {
        liftedNs = nowNs;
    }

    /**
     * Records that the target has recovered.
     *
     * @param nowNs the current {@link System#nanoTime()}.
     */
    public void over(final long nowNs) {
        overNs = nowNs;
        window.close();
    }

    boolean explains(final String site, final int number, final String line) {
        return (target.equals(site) || kind.isSeenByAll()) && window.holds(site, number) && kind.explains(line);
    }

    /** {@return the period from injection to recovery, which is open-ended until the target has recovered} */
    TimeSpan time() {
        return new TimeSpan(struckNs, overNs);
    }

    /** {@return the name of the affected site, or a description} */
    String target() {
        return target;
    }

    /** {@return the time of the injection} */
    public long struckNs() {
        return struckNs;
    }

    /** {@return whether the target has recovered} */
    public boolean isOver() {
        return overNs != UNSET;
    }

    public FaultKind kind() {
        return kind;
    }

    /** {@return the number of open commands when the fault was injected} */
    public int inFlight() {
        return inFlight;
    }

    /** {@return whether another fault was active when this one was injected} */
    public boolean isOverlapping() {
        return overlapping;
    }

    /** {@return the longest outage that overlaps the fault in nanoseconds, or 0 before {@link #measure}} */
    public long gapNs() {
        return gapNs;
    }

    /**
     * Computes the longest outage that overlaps this fault.
     *
     * @param answers the times of all responses, in order.
     */
    public void measure(final long[] answers) {
        for (int i = 1; i < answers.length; i++) {
            if (answers[i] - struckNs > 0 && answers[i - 1] - overNs < 0) {
                gapNs = Math.max(gapNs, answers[i] - Math.max(answers[i - 1], struckNs));
            }
        }
    }

    /**
     * Returns the longest allowed outage. A fault that removes the quorum extends the limit by its duration and by the
     * time to start a process.
     *
     * @param boundMs the time within which a quorum must respond.
     * @return nanoseconds.
     */
    public long boundNs(final long boundMs) {
        final long heldNs = liftedNs == UNSET ? 0 : liftedNs - struckNs;
        return TimeUnit.MILLISECONDS.toNanos(boundMs) + (takesQuorum ? heldNs + START_NS : 0);
    }

    /**
     * {@return whether this fault removed the quorum and overlapped another, so that it may explain the other's outage}
     *
     * @param other a completed fault.
     */
    public boolean silences(final FaultRecord other) {
        return takesQuorum && struckNs - other.overNs < 0 && (overNs == UNSET || other.struckNs - overNs < 0);
    }

    Map<String, Object> json(final long originNs) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", kind.label());
        fields.put("target", target);
        fields.put("atMs", (struckNs - originNs) / 1_000_000);
        fields.put("liftedMs", liftedNs == UNSET ? -1 : (liftedNs - originNs) / 1_000_000);
        fields.put("overMs", overNs == UNSET ? -1 : (overNs - originNs) / 1_000_000);
        fields.put("inFlight", inFlight);
        fields.put("overlapping", overlapping);
        fields.put("gapMs", gapNs / 1_000_000);
        return fields;
    }
}
