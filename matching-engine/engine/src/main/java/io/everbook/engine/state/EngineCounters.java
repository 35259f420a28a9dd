package io.everbook.engine.state;

/**
 * The numbers of the engine's state that only rise: its position in the log, its time, and the ids that it has issued.
 * It is a superclass and not a field of {@link EngineState}, because every event reads them.
 */
public abstract class EngineCounters {
    private long sequence;
    private long timeNs;
    private long epoch;
    private long termSequence;
    private long nextExecutionId = 1;
    private long lastEntryNumber;
    private long lastDisplayNumber;

    EngineCounters() {
    }

    /** {@return the sequence of the command being applied, or else of the last} */
    public long sequence() {
        return sequence;
    }

    /** {@return engine time, nanoseconds since the epoch} */
    public long timeNs() {
        return timeNs;
    }

    /** {@return generation in the upper 16 bits, leadership term below; 0 before the first} */
    public long epoch() {
        return epoch;
    }

    /** When the epoch was last raised. */
    public long termSequence() {
        return termSequence;
    }

    /** Continues from a snapshot's. */
    public void termSequence(final long raisedAt) {
        termSequence = raisedAt;
    }

    /** {@return the execution id that the next numbered event gets, from 1} */
    public long nextExecutionId() {
        return nextExecutionId;
    }

    /** Begins a command of the log. */
    public final void advance(final long sequence, final long timeNs) {
        this.sequence = sequence;
        this.timeNs = nextTime(this.timeNs, timeNs);
    }

    /** Engine time never goes back, whatever the log says. */
    private static long nextTime(final long before, final long given) {
        return Math.max(before, given);
    }

    /** Epochs never decrease: an older one is ignored. */
    public void raiseEpoch(final long epoch) {
        if (epoch > this.epoch) {
            this.epoch = epoch;
            termSequence = sequence;
        }
    }

    /** {@return an execution id, given out once} */
    public long takeExecutionId() {
        return nextExecutionId++;
    }

    /** Continues from a snapshot's counters and times. */
    public void restore(final long sequence, final long timeNs, final long epoch, final long nextExecutionId) {
        this.sequence = sequence;
        this.timeNs = timeNs;
        this.epoch = epoch;
        this.nextExecutionId = nextExecutionId;
    }

    /** Counts the orders that were ever parked. */
    public long takeEntryNumber() {
        return ++lastEntryNumber;
    }

    /** {@return the last number given to a parked order; 0: none was} */
    public long lastEntryNumber() {
        return lastEntryNumber;
    }

    long takeDisplayNumber() {
        return ++lastDisplayNumber;
    }

    /** {@return how many peaks have shown under an id of their own} */
    public long lastDisplayNumber() {
        return lastDisplayNumber;
    }

    /** Continues from a snapshot's last numbers of parked orders and of peaks. */
    public void restoreCounters(final long entryNumber, final long displayNumber) {
        lastEntryNumber = entryNumber;
        lastDisplayNumber = displayNumber;
    }
}
