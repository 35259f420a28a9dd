package io.everbook.engine.phase;

import io.everbook.api.Reopen;
import io.everbook.engine.command.FieldCheck;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.gate.AbsentSessions;
import io.everbook.engine.order.Pegs;
import io.everbook.engine.phase.InstrumentSteering.Action;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Reopening;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.ReopenDecoder;
import io.everbook.protocol.SteerReopeningDecoder;

import java.util.ArrayList;
import java.util.List;

/**
 * Handles the commands for outages, reopening plans and operator overrides, and selects their instruments (REO-1 to
 * REO-3).
 */
public final class ReopeningCommands {
    private final ReopenDecoder reopen = new ReopenDecoder();
    private final SteerReopeningDecoder steer = new SteerReopeningDecoder();
    private final EngineState state;
    private final InstrumentSteering steering;
    private final AbsentSessions absent;
    private final Pegs pegs;
    private final AccessPublisher events;

    /** Leaves the pass over the instruments to a job. */
    public ReopeningCommands(
        final EngineState state,
        final InstrumentSteering steering,
        final AbsentSessions absent,
        final Pegs pegs,
        final AccessPublisher events) {
        this.state = state;
        this.steering = steering;
        this.absent = absent;
        this.pegs = pegs;
        this.events = events;
    }

    /** Halts all instruments that are trading. */
    void outage() {
        steering.start(Action.OUTAGE, 0, 0);
    }

    /** Reports an outage to extensions alone, because a promotion that keeps trading can lose records too. */
    void outageOfExtensions() {
        steering.start(Action.REPORT_OUTAGE, 0, 0);
    }

    /** Starts a plan, after applying cancel on disconnect to the sessions that are absent. */
    public Reason reopen(final IncomingCommand command) {
        reopen.wrap(command.buffer(), command.bodyOffset(), ReopenDecoder.BLOCK_LENGTH, command.version());
        final List<Reopening.Step> plan = plan();
        if (plan.isEmpty() || !Reopening.isPlan(plan)) {
            return Reason.INVALID_FIELD;
        }
        final int last = reopen.lastInstrument();
        final Action action = planning(command.instrument(), last);
        final Reason reason = fault(action, command.instrument(), last);
        if (reason == Reason.NONE) {
            absent.reopened();
            new Reopening(plan, Reopening.OUTAGE, Reopening.HELD).write(state.work().plan()::add);
            start(command, action, last);
        }
        return reason;
    }

    /**
     * A range selects the instruments that an outage has halted or, if there are none, those that have not yet opened.
     */
    private Action planning(final int first, final int last) {
        if (InstrumentSteering.isSingle(first, last)) {
            return Action.PLAN;
        }
        return steering.concernsAny(Action.PLAN_HALTED, first, last) ? Action.PLAN_HALTED : Action.PLAN_CLOSED;
    }

    /** Empty if it cannot be read. */
    private List<Reopening.Step> plan() {
        final List<Reopening.Step> plan = new ArrayList<>();
        for (int i = 0; i < reopen.steps(); i++) {
            if (i == Reopen.MAX_STEPS || !FieldCheck.isState(reopen.states(i))) {
                return List.of();
            }
            plan.add(new Reopening.Step(InstrumentState.get((short) reopen.states(i)), reopen.durationsNs(i),
                reopen.participants(i), reopen.bands(i)));
        }
        return plan;
    }

    /** Holds, resumes, reverses or advances plans, or starts an outage. */
    public Reason steer(final IncomingCommand command) {
        steer.wrap(command.buffer(), command.bodyOffset(), SteerReopeningDecoder.BLOCK_LENGTH, command.version());
        final Action action = switch (steer.steering()) {
            case HOLD -> Action.HOLD;
            case RESUME -> Action.RESUME;
            case BACK -> Action.BACK;
            case NEXT -> Action.NEXT;
            default -> Action.OUTAGE;
        };
        final Reason reason = fault(action, command.instrument(), steer.lastInstrument());
        if (reason == Reason.NONE) {
            start(command, action, steer.lastInstrument());
        }
        return reason;
    }

    private Reason fault(final Action action, final int first, final int last) {
        if (steering.concernsAny(action, first, last)) {
            return Reason.NONE;
        }
        return steering.concernsAny(Action.OUTAGE, first, last) ? Reason.ILLEGAL_TRANSITION : Reason.UNKNOWN_INSTRUMENT;
    }

    private void start(final IncomingCommand command, final Action action, final int last) {
        steering.start(action, command.instrument(), last);
        pegs.follow();
        events.accepted(command);
    }
}
