package io.everbook.engine.phase;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.gate.AbsentSessions;
import io.everbook.engine.money.MoneyCommands;
import io.everbook.engine.order.Pegs;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Timer;
import io.everbook.engine.state.WithdrawnOrders;
import io.everbook.engine.table.Budget;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.work.PendingWork;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.GenerationStartedDecoder;

/**
 * Does what is due at the start of every record (SEQ-1): jobs, then expiries, so that no order trades past its time,
 * then timers, and at last paused tasks. It may use half of the record's budget, and leaves the rest to the command.
 */
public final class DueWork {
    private final EngineState state;
    private final PendingWork work;
    private final Budget budget;
    private final WithdrawnOrders withdrawn;
    private final DueTimes expiries;
    private final DueTimes timers;
    private final DueTimes indicatives;
    private final Scheduler scheduler;
    private final BulkCancellations bulkCancels;
    private final Phases phases;
    private final ReopeningSteps steps;
    private final CalendarSteps calendars;
    private final AbsentSessions absent;
    private final Pegs pegs;
    private final MoneyCommands money;

    /** Passes each timer to the component that set it. */
    public DueWork(
        final EngineState state,
        final Scheduler scheduler,
        final BulkCancellations bulkCancels,
        final Phases phases,
        final ReopeningSteps steps,
        final CalendarSteps calendars,
        final AbsentSessions absent,
        final Pegs pegs,
        final MoneyCommands money) {
        this.state = state;
        this.work = state.work();
        this.budget = state.budget();
        this.withdrawn = state.withdrawn();
        this.expiries = state.expiries();
        this.timers = state.timers();
        this.indicatives = state.indicatives();
        this.scheduler = scheduler;
        this.bulkCancels = bulkCancels;
        this.phases = phases;
        this.steps = steps;
        this.calendars = calendars;
        this.absent = absent;
        this.pegs = pegs;
        this.money = money;
    }

    /** Returns the time at which work is next due, or {@link DueTimes#NEVER}. */
    public long nextNs() {
        if (withdrawn.count() > 0 || work.isPending()) {
            return state.timeNs();
        }
        final long expiry = expiries.firstNs();
        return Math.min(expiry == DueTimes.NEVER ? expiry : expiry + 1, nextTimerNs());
    }

    /** {@return whether {@link #nextNs} is at or before a time, which is not before the engine's} */
    public boolean isAnythingDue(final long nowNs) {
        return withdrawn.count() > 0 || work.isPending() || expiries.firstNs() < nowNs
            || timers.firstNs() <= nowNs || indicatives.firstNs() <= nowNs;
    }

    private long nextTimerNs() {
        return Math.min(timers.firstNs(), indicatives.firstNs());
    }

    /** Starts a record, and does what is due by now, which is usually nothing. */
    public void run(final IncomingCommand command) {
        budget.renew(state.nextExecutionId());
        work.behind(false);
        if (isAnythingDue(state.timeNs())) {
            budget.spend(budget.size() / 2);
            // An extension must learn of a promotion before one of its orders continues.
            catchUp(work.isResumeDue(state.timeNs())
                && !(state.extensions().count() > 0 && command.isFromLog(GenerationStartedDecoder.TEMPLATE_ID)));
            budget.refund(budget.size() / 2);
        }
    }

    /** Uses the rest of the budget, in a record that has no other purpose. */
    public void onTimeAdvanced() {
        if (budget.isLimited()) {
            catchUp(true);
        }
    }

    private void catchUp(final boolean resumes) {
        work.behind(!clearBacklog());
        while (resumes && work.hasPaused() && !budget.isSpent()) {
            scheduler.resumeNext();
            work.behind(!clearBacklog());
        }
    }

    /** Returns false only if the budget is spent. A late indicative price holds nothing up. */
    private boolean clearBacklog() {
        if (!scheduler.runJobs() || !expire()) {
            return false;
        }
        bulkCancels.notifyOwners();
        while (nextTimerNs() <= state.timeNs() && !budget.isSpent()) {
            act(isIndicativeNext() ? indicatives.firstKey() : timers.firstKey());
            budget.spend(Budget.EVENT);
        }
        return timers.firstNs() > state.timeNs() && pegs.follow();
    }

    private boolean isIndicativeNext() {
        return indicatives.firstNs() == timers.firstNs()
            ? indicatives.firstKey() < timers.firstKey() : indicatives.firstNs() < timers.firstNs();
    }

    private boolean expire() {
        while (expiries.firstNs() < state.timeNs() && !budget.isSpent()) {
            bulkCancels.add(state.findOrder(expiries.firstKey()), EndReason.GOOD_TILL_DATE);
        }
        return expiries.firstNs() >= state.timeNs();
    }

    private void act(final long key) {
        final int id = Timer.idOfKey(key);
        switch (Timer.ofKey(key)) {
            case GRACE -> absent.graceEnded(state.sessions().find(id));
            case DEAD_MANS_SWITCH -> absent.countdownEnded(state.sessions().find(id));
            case COUNTDOWN -> absent.countdownEnded(state.quotes().at(id));
            case SCHEDULE -> phases.moveScheduled(state.instruments().find(id));
            case INDICATIVE -> phases.indicate(state.instruments().find(id));
            case KEY -> absent.keyEnded(id);
            case REOPENING -> steps.onDue(state.instruments().ofId(id));
            case WITHDRAWAL -> money.onExpiry();
            case CALENDAR -> calendars.onDue(state.instruments().ofId(id));
            case PRICES -> scheduler.applyPrices(state.instruments().ofId(id));
            default -> throw new IllegalStateException("no such timer: " + key);
        }
    }
}
