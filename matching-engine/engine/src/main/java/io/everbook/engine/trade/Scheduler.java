package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.event.WorkPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Reopening;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.Budget;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.Step;
import io.everbook.engine.work.Task;

/** Runs tasks and jobs for as long as the record's budget lasts, and pauses what is left (WRK-1). */
public final class Scheduler {
    private final EngineState state;
    private final PendingWork work;
    private final Budget budget;
    private final WorkPublisher events;
    private final ReduceOnlyOrders reductions;
    private final Handler[] handlers = new Handler[Step.values().length];

    /** Creates a scheduler without handlers. A restored state may have frozen instruments already. */
    public Scheduler(final EngineState state, final WorkPublisher events, final ReduceOnlyOrders reductions) {
        this.state = state;
        this.work = state.work();
        this.budget = state.budget();
        this.events = events;
        this.reductions = reductions;
        budget.countEvents(state::nextExecutionId);
        for (int slot = 0; slot < state.instruments().count(); slot++) {
            setTimers(state.instruments().at(slot));
        }
    }

    public void on(final Step step, final Handler handler) {
        handlers[step.ordinal()] = handler;
    }

    /** Runs the current task. If the budget does not suffice, the instrument is frozen afterwards. */
    public void run(final Instrument instrument) {
        final Task task = work.task();
        while (!task.isDone() && !budget.isSpent()) {
            handlers[task.top().step().ordinal()].advance(instrument, task.top());
        }
        if (!task.isDone()) {
            reductions.save(instrument);
            events.paused(instrument, task.taker());
            work.pause(instrument, state.timeNs());
            setTimers(instrument);
        }
    }

    /** Continues the task that has waited longest. Its own event is counted last, so that it always advances. */
    public void resumeNext() {
        final Instrument instrument = work.resume();
        events.resumed(instrument, work.task().taker());
        budget.refund(Budget.EVENT);
        run(instrument);
        budget.spend(Budget.EVENT);
        final long frozenNs = state.timeNs() - state.taskTimeNs();
        work.endResume();
        if (!instrument.isFrozen()) {
            if (instrument.ownership() != null && state.has(Feature.PACED_PRICES)) {
                instrument.ownership().tests().rest(state.timeNs(), frozenNs);
            }
            setTimers(instrument);
            work.moved(instrument);
        }
    }

    /** Runs a task that applies an instrument's newest prices, and tests its stops against them. */
    public void applyPrices(final Instrument instrument) {
        instrument.ownership().tests().due(false);
        state.setPriceTimer(instrument);
        work.task().push(Step.APPLY_PRICES);
        run(instrument);
    }

    /** Runs the queued jobs and returns whether all are done. */
    public boolean runJobs() {
        while (work.job() != null && !budget.isSpent()) {
            budget.spend(1);
            handlers[work.job().step().ordinal()].advance(null, work.job());
        }
        return work.job() == null;
    }

    /** The timers of a frozen instrument wait until its task is done. */
    private void setTimers(final Instrument instrument) {
        final Reopening reopening = state.reopening(instrument);
        setTimer(state.timers(), Timer.SCHEDULE, instrument, orNever(instrument.scheduledNs()));
        setTimer(state.indicatives(), Timer.INDICATIVE, instrument, orNever(instrument.indicativeNs()));
        setTimer(state.timers(), Timer.REOPENING, instrument, reopening == null ? DueTimes.NEVER : reopening.dueNs());
        state.directory().calendars().setTimer(instrument);
        state.setPriceTimer(instrument);
    }

    private static void setTimer(final DueTimes times, final Timer timer, final Instrument of, final long dueNs) {
        times.set(timer.of(of.id()), of.isFrozen() ? DueTimes.NEVER : dueNs);
    }

    private static long orNever(final long timeNs) {
        return timeNs == 0 ? DueTimes.NEVER : timeNs;
    }

    /** Runs one kind of step. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Does some bounded work, and is called again until it pops its frame or ends its job. It may push further
         * steps. The instrument is null for a job.
         */
        void advance(Instrument instrument, Frame frame);
    }
}
