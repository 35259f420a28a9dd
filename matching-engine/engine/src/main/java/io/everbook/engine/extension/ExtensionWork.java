package io.everbook.engine.extension;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.extension.host.Host;
import io.everbook.engine.extension.host.Hosts;
import io.everbook.engine.extension.store.ExtensionState;
import io.everbook.engine.order.Pegs;
import io.everbook.engine.risk.Position;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.engine.table.DueTimes;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.TimeAdvancedDecoder;

import java.util.function.Consumer;

/**
 * Does the work of extensions at the start and at the end of a record (EXT-4, EXT-5). Unlike the engine's own timers,
 * theirs never make a command wait, so no extension can stop trading in other instruments.
 */
public final class ExtensionWork {
    private final EngineState state;
    private final Budget budget;
    private final ExtensionCalls calls;
    private final Hosts hosts;
    private final RequestRunner requests;
    private final Pegs pegs;
    private final MarketPublisher events;
    private final Consumer<Instrument> halt;

    /** Creates the component, with the action that halts an instrument. */
    public ExtensionWork(
        final EngineState state,
        final ExtensionCalls calls,
        final RequestRunner requests,
        final Pegs pegs,
        final MarketPublisher events,
        final Consumer<Instrument> halt) {
        this.state = state;
        this.calls = calls;
        this.requests = requests;
        this.pegs = pegs;
        this.events = events;
        this.halt = halt;
        budget = state.budget();
        hosts = calls.hosts();
    }

    /** {@return the time at which work is next due, or {@link DueTimes#NEVER}} */
    public long nextNs() {
        long nextNs = DueTimes.NEVER;
        for (int place = 0; place < hosts.count(); place++) {
            final ExtensionState stored = hosts.at(place).stored();
            if (!stored.hasFailed()) {
                final boolean isInformed = stored.endedOrders().isEmpty() && stored.reports().queue().isEmpty();
                nextNs = Math.min(nextNs, isInformed ? stored.timers().firstNs() : state.timeNs());
            }
        }
        return nextNs;
    }

    /**
     * Starts due timers in the first half of the budget. Their orders may use another quarter, so that few of them are
     * paused. The command keeps its half in any case. They wait for the record after a promotion, which must first
     * report its outage.
     */
    public void beginRecord(final IncomingCommand command) {
        final boolean isTimerRecord = command.isFromLog(TimeAdvancedDecoder.TEMPLATE_ID);
        for (int place = 0; isTimerRecord && place < hosts.count(); place++) {
            hosts.at(place).onTimerRecord();
        }
        if (nextNs() <= state.timeNs() && !state.work().isBehind()
            && !command.isFromLog(GenerationStartedDecoder.TEMPLATE_ID)) {
            final long kept = Math.min(budget.left(), budget.size() / 2);
            final long withheld = budget.size() / 4;
            budget.spend(withheld);
            int idle = 0;
            for (long turn = state.sequence(); idle < hosts.count() && budget.left() > withheld; turn++) {
                idle = advance(hosts.at((int) (turn % hosts.count()))) ? 0 : idle + 1;
            }
            pegs.follow();
            budget.refund(Math.max(withheld, kept - budget.left()));
        }
        reportFailures();
    }

    private boolean advance(final Host host) {
        if (report(host)) {
            return true;
        }
        if (!host.hasDueTimer()) {
            return false;
        }
        budget.spend(Budget.EVENT);
        calls.onTimer(host);
        requests.run(host);
        return true;
    }

    /** Reports to extensions what has happened to orders, and reports this record's faults. */
    public void endRecord() {
        int place = 0;
        while (place < hosts.count() && !budget.isSpent()) {
            place += report(hosts.at(place)) ? 0 : 1;
        }
        reportFailures();
    }

    private boolean report(final Host host) {
        if (host.stored().reports().queue().isEmpty() || host.hasFailed()) {
            return reportEndedOrders(host);
        }
        budget.spend(Budget.EVENT);
        calls.onOrderReport(host);
        return true;
    }

    private boolean reportEndedOrders(final Host host) {
        if (host.stored().endedOrders().isEmpty() || host.hasFailed()) {
            return false;
        }
        final long ended = host.stored().endedOrders().take();
        final Position position = state.ledger().allPositions().find((int) (ended >> Integer.SIZE), (int) ended);
        budget.spend(Budget.EVENT);
        if (position != null && position.count() == 0) {
            calls.onOrdersEnded(state.instruments().ofId(position.instrument()), position.account());
        } else if (position != null && state.has(Feature.REDUCED_ORDERS)) {
            calls.onOrdersChanged(state.instruments().ofId(position.instrument()), position.account());
        }
        return true;
    }

    private void reportFailures() {
        for (int place = 0; place < hosts.count(); place++) {
            final Host host = hosts.at(place);
            final EverbookException failure = host.hasFailed() ? host.takeFailure() : null;
            if (failure != null) {
                state.policyFaults().raise(PolicyKind.EXTENSION, 0, failure);
                events.policyFailed(0, PolicyKind.EXTENSION, host.stored().name());
                host.stored().instruments().forEach(halt);
            }
        }
    }
}
