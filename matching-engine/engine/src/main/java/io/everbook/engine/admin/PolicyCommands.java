package io.everbook.engine.admin;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.InstrumentStates;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.policy.RegisteredPolicies;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.Reserves;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.Step;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.StateReason;

/**
 * Handles policy changes. After a command in which a custom policy failed, it also notifies the operator and halts the
 * instruments whose trades could not be settled.
 */
public final class PolicyCommands {
    private static final PolicyKind[] KINDS = {PolicyKind.RISK, PolicyKind.FEES, PolicyKind.ALLOCATION};
    /** The variable of the job that updates reserves. */
    private static final int NEXT_ORDER = 0;

    private final EngineState state;
    private final ExtensionCalls extensions;
    private final PolicyFaults faults;
    private final StateTransitions transitions;
    private final MarketPublisher events;
    private final Reserves reserves;
    private final Scheduler scheduler;
    private final BulkCancellations bulkCancels;
    private final ChangePolicyDecoder change = new ChangePolicyDecoder();

    public PolicyCommands(
        final EngineState state,
        final Scheduler scheduler,
        final BulkCancellations bulkCancels,
        final StateTransitions transitions,
        final Reserves reserves,
        final MarketPublisher events,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.scheduler = scheduler;
        this.bulkCancels = bulkCancels;
        this.reserves = reserves;
        this.state = state;
        this.faults = state.policyFaults();
        this.transitions = transitions;
        this.events = events;
        scheduler.on(Step.UPDATE_RESERVES, (none, job) -> updateNextReserve(job));
        scheduler.on(Step.HALT_FOR_POLICY, (instrument, frame) -> {
            state.work().task().pop();
            halt(instrument);
        });
    }

    /** Changes a policy. In a cluster, all members must have reported that they have it. */
    public Reason change(final IncomingCommand command) {
        change.wrap(command.buffer(), command.bodyOffset(), ChangePolicyDecoder.BLOCK_LENGTH, command.version());
        final PolicyKind kind = change.policy();
        final String name = change.name();
        Reason reason = state.isAmongSites() ? askSites(kind, name) : Reason.NONE;
        if (reason == Reason.NONE) {
            reason = kind == PolicyKind.EXTENSION ? extensions.hosts().activate(name)
                : state.policies().change(kind, name) ? Reason.NONE : Reason.INVALID_FIELD;
        }
        if (reason != Reason.NONE) {
            return reason;
        }
        if (kind == PolicyKind.RISK) {
            state.work().addJob(Step.UPDATE_RESERVES);
            scheduler.runJobs();
        }
        events.policyChanged(command, kind, name);
        return Reason.NONE;
    }

    private void updateNextReserve(final Frame job) {
        final int order = job.getInt(NEXT_ORDER);
        job.set(NEXT_ORDER, order + 1);
        if (order == state.slab().used()) {
            state.work().endJob();
        } else if (state.slab().isLive(order)) {
            state.budget().spend(Budget.EVENT);
            reserves.update(order);
        }
    }

    private Reason askSites(final PolicyKind kind, final String name) {
        final int hash = RegisteredPolicies.hash(kind, name);
        if (!state.sitePolicies().anyHas(hash)) {
            return Reason.INVALID_FIELD;
        }
        if (!state.sitePolicies().allHave(hash, state.siteVersions())) {
            return Reason.LOGIC_VERSION_UNSUPPORTED;
        }
        state.bounds().require(kind, name);
        return Reason.NONE;
    }

    /** Publishes each policy failure to the operator session, and stops what has left trades unsettled. */
    public void publishFailures() {
        for (int row = 0; row < faults.count(); row++) {
            for (final PolicyKind kind : KINDS) {
                if (faults.failed(row, kind)) {
                    events.policyFailed(faults.instrument(row), kind, state.policies().nameOf(kind));
                }
            }
            if (faults.halts(row)) {
                halt(state.instruments().find(faults.instrument(row)));
            }
        }
        for (int place = 0; place < faults.overflows(); place++) {
            final int account = faults.overflowingAccount(place);
            if (state.accounts().isEnabled(account)) {
                bulkCancels.sweepAccount(account, EndReason.KILL_SWITCH);
                bulkCancels.notifyOwners();
            }
            state.accounts().switchOff(account, true);
        }
    }

    /** Halts an instrument, as soon as it is not frozen. */
    public void halt(final Instrument instrument) {
        if (instrument != null && instrument.isFrozen()) {
            state.work().taskOf(instrument).append(Step.HALT_FOR_POLICY);
        } else if (instrument != null && !instrument.isRemoved()
            && InstrumentStates.isMove(instrument.state(), InstrumentState.HALTED)) {
            transitions.enter(instrument, InstrumentState.HALTED);
            events.stateChanged(instrument, StateReason.POLICY, null);
        }
    }
}
