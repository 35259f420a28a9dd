package io.everbook.engine.phase;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Reopening;
import io.everbook.engine.table.Budget;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.LongQueue;
import io.everbook.engine.work.Step;
import io.everbook.protocol.InstrumentState;

/** The job that applies an outage, a plan or an operator's steering to a range of instrument ids, in slot order. */
public final class InstrumentSteering {
    private static final Action[] ACTIONS = Action.values();
    /** The variables of the job. */
    private static final int ACTION = 0;
    private static final int FIRST_ID = 1;
    private static final int LAST_ID = 2;
    private static final int SLOT = 3;
    private static final int END_SLOT = 4;

    private final EngineState state;
    private final Scheduler scheduler;
    private final ReopeningSteps steps;

    /** Registers the job with the scheduler. */
    public InstrumentSteering(final EngineState state, final Scheduler scheduler, final ReopeningSteps steps) {
        this.state = state;
        this.scheduler = scheduler;
        this.steps = steps;
        scheduler.on(Step.STEER_INSTRUMENTS, (none, job) -> advance(job));
    }

    static boolean isSingle(final int first, final int last) {
        return first != 0 && (last == 0 || last == first);
    }

    boolean concernsAny(final Action action, final int first, final int last) {
        if (isSingle(first, last)) {
            return concerns(action, state.instruments().find(first), first, last);
        }
        for (int slot = 0; slot < state.instruments().count(); slot++) {
            if (concerns(action, state.instruments().at(slot), first, last)) {
                return true;
            }
        }
        return false;
    }

    void start(final Action action, final int first, final int last) {
        final int slot = isSingle(first, last) ? state.instruments().find(first).slot() : 0;
        state.work().addJob(Step.STEER_INSTRUMENTS).set(ACTION, action.ordinal())
            .set(FIRST_ID, first).set(LAST_ID, last)
            .set(SLOT, slot).set(END_SLOT, isSingle(first, last) ? slot + 1 : state.instruments().count());
        scheduler.runJobs();
    }

    private void advance(final Frame job) {
        if (job.get(SLOT) == job.get(END_SLOT)) {
            state.work().plan().clear();
            state.work().endJob();
            return;
        }
        final Action action = ACTIONS[job.getInt(ACTION)];
        final Instrument instrument = state.instruments().at(job.getInt(SLOT));
        job.set(SLOT, job.get(SLOT) + 1);
        if (concerns(action, instrument, job.getInt(FIRST_ID), job.getInt(LAST_ID))) {
            apply(action, instrument);
            scheduler.run(instrument);
            state.budget().spend(Budget.EVENT);
        }
    }

    private boolean concerns(final Action action, final Instrument instrument, final int first, final int last) {
        if (instrument == null || instrument.isRemoved() || instrument.id() < first
            || last != 0 && instrument.id() > last) {
            return false;
        }
        final Reopening now = state.reopening(instrument);
        return switch (action) {
            case OUTAGE, PLAN -> true;
            case REPORT_OUTAGE -> instrument.ownership() != null;
            case PLAN_HALTED -> now != null;
            case PLAN_CLOSED ->
                instrument.state() == InstrumentState.CLOSED || instrument.state() == InstrumentState.PRE_OPEN;
            default -> now != null && !now.plan().isEmpty();
        };
    }

    private void apply(final Action action, final Instrument instrument) {
        switch (action) {
            case OUTAGE -> steps.outage(instrument);
            case REPORT_OUTAGE -> steps.reportOutage(instrument);
            case HOLD -> state.reopening(instrument, state.reopening(instrument).until(Reopening.HELD));
            case RESUME -> steps.resume(instrument);
            case BACK -> steps.back(instrument);
            case NEXT -> steps.next(instrument);
            default -> startPlan(instrument);
        }
    }

    private void startPlan(final Instrument instrument) {
        if (steps.returnToCalendar(instrument)) {
            return;
        }
        final LongQueue words = state.work().plan();
        final Reopening plan = Reopening.read(words::take);
        plan.write(words::add);
        state.reopening(instrument, plan);
        steps.next(instrument);
    }

    /** What the job does. Snapshots store the ordinal, so new actions go at the end. */
    enum Action { OUTAGE, PLAN, PLAN_HALTED, PLAN_CLOSED, HOLD, RESUME, BACK, NEXT, REPORT_OUTAGE }
}
