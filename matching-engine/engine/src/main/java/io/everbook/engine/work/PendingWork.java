package io.everbook.engine.work;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Instruments;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.LongIndex;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;
import io.everbook.protocol.EndReason;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The work that records have left to later ones: paused tasks, jobs, and instruments whose pegs have not followed the
 * market yet. Allocates only when more tasks or jobs are pending at once than ever before.
 */
public final class PendingWork {
    private static final int REQUESTED = EndReason.REQUESTED.value();
    private static final long NOT_RESUMED = Long.MIN_VALUE;
    /** Only a fallback for a missing TimeAdvanced. If it were near the time of one record, commands would queue up. */
    private static final long RESUME_INTERVAL_NS = 1_000_000_000;

    private final OrderSlab slab;
    private final Instruments instruments;
    private final ArrayDeque<Instrument> frozen = new ArrayDeque<>();
    private final transient ArrayDeque<Task> spareTasks = new ArrayDeque<>();
    private final ArrayDeque<Frame> jobs = new ArrayDeque<>();
    private final transient ArrayDeque<Frame> spareJobs = new ArrayDeque<>();
    private final LongQueue plan = new LongQueue();
    /** Instrument ids. */
    private final RowHeap moved = new RowHeap(1);
    /** The end reason of each deferred order, by order id. */
    private final LongIndex deferred = new LongIndex();
    /** By instrument slot, as are the paused tasks. */
    private final LongTable startTimes = new LongTable();
    private Task[] paused = {};
    private transient Task current;
    private long resumedStartNs = NOT_RESUMED;
    private long lastPauseNs;
    private int pending;
    private boolean isBehind;
    private boolean bindsTakers;

    /** Creates it with nothing pending. */
    public PendingWork(final OrderSlab slab, final Instruments instruments) {
        this.slab = slab;
        this.instruments = instruments;
        current = new Task(slab);
    }

    /** {@return whether anything is pending} */
    public boolean isPending() {
        return pending != 0;
    }

    /**
     * {@return whether the current record has left work across instruments undone, so that nothing may trade (WRK-2)}
     */
    public boolean isBehind() {
        return isBehind;
    }

    /**
     * Sets that, for the current record.
     *
     * @param behind whether work is left.
     */
    public void behind(final boolean behind) {
        isBehind = behind;
    }

    /** {@return whether a command that changes an instrument or its book is rejected as BUSY} */
    public boolean blocks(final Instrument instrument) {
        return isBehind | instrument.isFrozen();
    }

    /**
     * {@return whether an order cannot end now} An interrupted taker can, unless it is fill-or-kill or below its
     * minimum.
     *
     * @param order the order's slot.
     */
    public boolean isFrozen(final int order) {
        if (pending == 0 || !instruments.at(slab.instrument(order)).isFrozen()) {
            return false;
        }
        final Task task = paused[slab.instrument(order)];
        final boolean isTaker = OrderId.hasNumber(task.taker(), slab.number(order));
        return !isTaker || mustFill(order) || bindsTakers && task.pendingCancels() > 0;
    }

    /** {@return whether an interrupted taker is fill-or-kill or below its minimum} */
    public boolean mustFill(final int taker) {
        return slab.leaves(taker) > paused[slab.instrument(taker)].top().get(Task.MUST_FILL_TO);
    }

    /** Sets whether a taker that makes a cancel wait must wait too, so that it has no free option (WRK-2). */
    public void bindsTakers(final boolean binds) {
        bindsTakers = binds;
    }

    /** {@return the task that is running; an empty one between commands} */
    public Task task() {
        return current;
    }

    /** {@return the paused task of a frozen instrument} */
    public Task taskOf(final Instrument instrument) {
        return paused[instrument.slot()];
    }

    /** {@return the time at which the running task started, given the engine's time} */
    public long taskTimeNs(final long nowNs) {
        return resumedStartNs == NOT_RESUMED ? nowNs : resumedStartNs;
    }

    /** {@return whether any instrument is frozen} */
    public boolean hasPaused() {
        return !frozen.isEmpty();
    }

    /**
     * {@return whether a record that carries a command continues paused tasks} Most do not, so that commands stay fast.
     *
     * @param nowNs engine time.
     */
    public boolean isResumeDue(final long nowNs) {
        return hasPaused() && nowNs - lastPauseNs >= RESUME_INTERVAL_NS;
    }

    /**
     * Freezes an instrument and queues the running task after all other paused tasks.
     *
     * @param nowNs engine time.
     */
    public void pause(final Instrument instrument, final long nowNs) {
        if (instrument.slot() >= paused.length) {
            paused = Arrays.copyOf(paused, 2 * instrument.slot() + 1);
        }
        paused[instrument.slot()] = current;
        startTimes.set(instrument.slot(), taskTimeNs(nowNs));
        current = spareTasks.isEmpty() ? new Task(slab) : spareTasks.pop();
        instrument.frozen(true);
        frozen.add(instrument);
        lastPauseNs = nowNs;
        pending++;
    }

    /** Makes the task that has waited longest the running one, until {@link #endResume}. */
    public Instrument resume() {
        final Instrument instrument = frozen.remove();
        spareTasks.push(current);
        current = taskOf(instrument);
        resumedStartNs = startTimes.get(instrument.slot());
        instrument.frozen(false);
        pending--;
        return instrument;
    }

    /** Notes that the resumed task is done or paused again. */
    public void endResume() {
        resumedStartNs = NOT_RESUMED;
    }

    /**
     * Defers the deactivation of a frozen order to the end of its instrument's task. The first reason given applies,
     * unless the owner cancels the order, because that cancel awaits its result.
     *
     * @param reason the end reason, as a raw schema value.
     */
    public void defer(final Instrument instrument, final long orderId, final int reason) {
        final Task task = taskOf(instrument);
        final int earlier = deferred.find(orderId);
        if (earlier == LongIndex.MISSING) {
            task.deferred().add(orderId);
            task.append(Step.SWEEP_DEFERRED);
        }
        if (earlier == LongIndex.MISSING || reason == REQUESTED) {
            deferred.put(orderId, reason);
            task.countCancels(cancels(reason) - cancels(earlier));
        }
    }

    /** {@return whether an end reason is that of a command, which waits for the order's event} */
    public static boolean isOfCancel(final int reason) {
        return reason == REQUESTED || reason == EndReason.MASS_CANCEL.value() || reason == EndReason.REPLACED.value();
    }

    private static int cancels(final int reason) {
        return isOfCancel(reason) ? 1 : 0;
    }

    /**
     * Defers a mass cancel to the end of the instrument's paused task, or else of the running task. There it
     * takes the place of an order id.
     *
     * @param filter a negative number that describes the orders.
     */
    public void deferAll(final Instrument instrument, final long filter) {
        final Task task = instrument.isFrozen() ? taskOf(instrument) : current;
        task.deferred().add(filter);
        task.append(Step.SWEEP_DEFERRED);
    }

    /** {@return whether any order is deferred} */
    public boolean hasDeferred() {
        return deferred.size() != 0;
    }

    /** {@return whether a CancelOrder has been accepted for an order, and has not taken effect yet} */
    public boolean isCancelPending(final long orderId) {
        return deferred.find(orderId) == REQUESTED;
    }

    /** {@return the id of the running task's next deferred order, a negative filter, or 0} */
    public long nextDeferred() {
        return current.deferred().isEmpty() ? 0 : current.deferred().get(0);
    }

    /**
     * Removes that order.
     *
     * @return the reason why it ends.
     */
    public int takeDeferred() {
        final int reason = deferred.remove(current.deferred().take());
        current.countCancels(-cancels(reason));
        return reason;
    }

    /**
     * Queues a job.
     *
     * @param step the kind of work.
     */
    public Frame addJob(final Step step) {
        jobs.add(spareJobs.isEmpty() ? new Frame() : spareJobs.pop());
        pending++;
        return jobs.getLast().start(step);
    }

    /** {@return the oldest job, or null} */
    public Frame job() {
        return jobs.peek();
    }

    /** Removes the oldest job. */
    public void endJob() {
        spareJobs.push(jobs.remove());
        pending--;
    }

    /** {@return the encoded plan of a pending reopening job, of which there is at most one} */
    public LongQueue plan() {
        return plan;
    }

    /** Notes that an instrument's best prices or state may have changed, if it has repricing pegs. */
    public void moved(final Instrument instrument) {
        if (instrument.followers().needsQueueing()) {
            instrument.followers().queued(true);
            moved.with(0, instrument.id()).add();
            pending++;
        }
    }

    /** {@return whether pegs may need repricing} */
    public boolean hasMoved() {
        return !moved.isEmpty();
    }

    /** Removes the moved instrument with the lowest id. */
    public Instrument takeMoved() {
        final Instrument instrument = instruments.ofId((int) moved.take(0));
        instrument.followers().queued(false);
        pending--;
        return instrument;
    }

    /** Writes everything that is pending, for the hash and the snapshot. */
    public void write(final LongConsumer out) {
        out.accept(frozen.size());
        for (final Instrument instrument : frozen) {
            writeTask(instrument, out);
        }
        out.accept(hasPaused() ? lastPauseNs : 0);
        out.accept(jobs.size());
        for (final Frame job : jobs) {
            job.write(out);
        }
        plan.write(out);
        moved.write(out);
        for (long row = 0; row < moved.size(); row++) {
            movedAt(row).followers().write(out);
        }
    }

    private void writeTask(final Instrument instrument, final LongConsumer out) {
        final Task task = taskOf(instrument);
        out.accept(instrument.slot());
        task.write(out);
        for (long place = 0; place < task.deferred().size(); place++) {
            if (task.deferred().get(place) > 0) {
                out.accept(deferred.find(task.deferred().get(place)));
            }
        }
        instrument.followers().write(out);
        out.accept(startTimes.get(instrument.slot()));
    }

    /**
     * Reads what {@link #write} wrote, once the books are complete. Deferred orders are taken off the expiries.
     *
     * @param expiries the expiry times of the restored orders.
     */
    public void read(final LongSupplier in, final DueTimes expiries) {
        for (long left = in.getAsLong(); left > 0; left--) {
            readTask(instruments.at(Words.within("a task's instrument", in, 0, instruments.count() - 1)), in, expiries);
        }
        lastPauseNs = in.getAsLong();
        for (long left = in.getAsLong(); left > 0; left--) {
            addJob(Step.SWEEP_SESSION).read(in);
        }
        plan.read(in);
        moved.read(in);
        for (long row = 0; row < moved.size(); row++) {
            Invariant.that(movedAt(row) != null, "a moved instrument is unknown", moved.get(row, 0));
            movedAt(row).followers().read(in);
            movedAt(row).followers().queued(true);
            pending++;
        }
    }

    private void readTask(final Instrument instrument, final LongSupplier in, final DueTimes expiries) {
        current.read(in, instrument);
        for (long place = 0; place < current.deferred().size(); place++) {
            if (current.deferred().get(place) >= 0) {
                final int reason = Words.within("an end reason", in, 1, Byte.MAX_VALUE);
                deferred.put(current.deferred().get(place), reason);
                current.countCancels(cancels(reason));
                expiries.remove(current.deferred().get(place));
            }
        }
        instrument.followers().read(in);
        pause(instrument, in.getAsLong());
    }

    private Instrument movedAt(final long row) {
        return instruments.ofId((int) moved.get(row, 0));
    }
}
