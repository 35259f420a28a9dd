package io.everbook.engine.state;

import io.everbook.api.Reopen;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.Words;
import io.everbook.protocol.InstrumentState;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The progress of one instrument from an outage back to trading (REO-1 to REO-3).
 *
 * @param plan the reopening plan, which is empty during an outage without one.
 * @param step the index in the plan, or {@link #OUTAGE} before the first step.
 * @param dueNs when the step is next evaluated, or {@link #HELD} if it waits for an operator.
 */
public record Reopening(List<Step> plan, int step, long dueNs) {
    /** The step index before the first step. */
    public static final int OUTAGE = -1;
    /** The due time of a step that is held. */
    public static final long HELD = DueTimes.NEVER;
    /** In an outage, without a plan. */
    public static final Reopening WAITING = new Reopening(List.of(), OUTAGE, HELD);

    private static final int WHOLE = 10_000;

    /** A trading state and the conditions that end it. */
    public record Step(InstrumentState state, long durationNs, int participants, int band) {
        private boolean isValid() {
            return (matches() || isCall() || state == InstrumentState.HALTED || state == InstrumentState.CANCEL_ONLY)
                && durationNs >= 0 && participants >= 0 && (band == 0 || band > 0 && band <= WHOLE && isCall());
        }

        /** Whether it collects orders for an auction. */
        public boolean isCall() {
            return state == InstrumentState.OPENING_AUCTION;
        }

        /** Whether an auction that it follows ends in an uncross. */
        public boolean matches() {
            return state == InstrumentState.CONTINUOUS || state == InstrumentState.LIMIT_ONLY
                || state == InstrumentState.POST_ONLY;
        }
    }

    /** Whether steps form a valid plan, whose last step is a matching state without an end condition. */
    public static boolean isPlan(final List<Step> steps) {
        for (final Step step : steps) {
            if (!step.isValid()) {
                return false;
            }
        }
        final Step last = steps.get(steps.size() - 1);
        return last.matches() && last.durationNs == 0 && last.participants == 0;
    }

    /** Whether its step is an auction. */
    public boolean isInCall() {
        return step != OUTAGE && plan.get(step).isCall();
    }

    /** Whether a later step is an auction. */
    public boolean hasCallAhead() {
        for (final Step later : plan.subList(step + 1, plan.size())) {
            if (later.isCall()) {
                return true;
            }
        }
        return false;
    }

    /** {@return a copy with another due time} */
    public Reopening until(final long timeNs) {
        return new Reopening(plan, step, timeNs);
    }

    /** Writes the complete state. */
    public void write(final LongConsumer out) {
        out.accept(plan.size());
        for (final Step each : plan) {
            out.accept(each.state.value());
            out.accept(each.durationNs);
            out.accept(each.participants);
            out.accept(each.band);
        }
        out.accept(step);
        out.accept(dueNs);
    }

    /** Reads what {@link #write} wrote. */
    public static Reopening read(final LongSupplier in) {
        final List<Step> plan = new ArrayList<>();
        for (int left = Words.within("the steps of a plan", in, 0, Reopen.MAX_STEPS); left > 0; left--) {
            plan.add(new Step(
                InstrumentState.get((short) in.getAsLong()), in.getAsLong(), (int) in.getAsLong(),
                (int) in.getAsLong()));
        }
        Invariant.that(plan.isEmpty() || isPlan(plan), "the steps are not a valid reopening plan", plan.size());
        final int step = Words.within("the step of a plan", in, OUTAGE, Math.max(OUTAGE, plan.size() - 2));
        return new Reopening(plan, step, Words.atLeast("the end of a step", in, plan.isEmpty() ? HELD : 0));
    }
}
