package io.everbook.cli.admin;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.Transfer;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.protocol.Reason;
import io.everbook.site.PeerStatus;
import io.everbook.site.query.StateClient;
import picocli.CommandLine.Mixin;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A mixin that logs on as an operator, sends admin commands one at a time and prints the outcome of each. */
public final class AdminCommandRunner {
    @Mixin
    private SiteOptions sites;

    @Mixin
    private OperatorOptions person;

    @Mixin
    private Report report;

    private final Map<Reason, String> explanations = new EnumMap<>(Reason.class);
    private final Map<String, Supplier<Command<?>>> steps = new LinkedHashMap<>();

    /** Creates an instance for the command-line parser. */
    public AdminCommandRunner() {
    }

    /**
     * Adds a command with its description.
     *
     * @param what the description for the output.
     * @param command the command to send.
     */
    public AdminCommandRunner step(final String what, final Command<?> command) {
        return lateStep(what, () -> command);
    }

    /** Adds a command that is created after the logon, because it contains the time. */
    public AdminCommandRunner lateStep(final String what, final Supplier<Command<?>> command) {
        steps.put(what, command);
        return this;
    }

    /**
     * Replaces the usual explanation of a rejection.
     *
     * @param outcome the reject reason.
     */
    public AdminCommandRunner explain(final Reason outcome, final String text) {
        explanations.put(outcome, outcome + ": " + text);
        return this;
    }

    /** {@return the output, for commands that only query} */
    public Report report() {
        return report;
    }

    /**
     * Queries the status of all sites.
     *
     * @param timeoutMs how long to wait for responses.
     */
    public Map<Integer, PeerStatus> statuses(final long timeoutMs) {
        return sites.statuses(person.credentials(), timeoutMs);
    }

    /** {@return a new client for queries of the leader's state, which the caller closes} */
    public StateClient state() {
        return sites.state(person.credentials());
    }

    /** Sends the commands until one is rejected, and returns the exit code. A pending approval does not stop it. */
    public int run() {
        final List<Map<String, String>> results = new ArrayList<>();
        boolean done = true;
        try (OperatorSession session = person.logOn(sites.client())) {
            for (final Map.Entry<String, Supplier<Command<?>>> step : steps.entrySet()) {
                final Reason outcome = send(session, step.getKey(), step.getValue().get());
                results.add(Map.of("step", step.getKey(), "outcome", outcome == Reason.NONE ? "DONE" : outcome.name()));
                done &= outcome == Reason.NONE;
                if (outcome != Reason.NONE && outcome != Reason.AWAITS_APPROVAL) {
                    break;
                }
            }
        }
        if (steps.isEmpty()) {
            report.line("nothing to do");
        }
        report.field("done", done).field("steps", results).end();
        return done ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private Reason send(final OperatorSession session, final String what, final Command<?> command) {
        final long before = session.cancelled();
        final long laterBefore = session.closedLater();
        final Reason outcome = command instanceof MassCancel cancel ? session.cancelAll(cancel) : session.send(command);
        String result = explanations.getOrDefault(outcome, OperatorSession.explain(outcome));
        if (command instanceof MassCancel) {
            final long later = session.closedLater() - laterBefore;
            report.field("cancelled", session.cancelled()).field("closedLater", session.closedLater());
            result += "; " + (session.cancelled() - before) + " cancelled"
                + (later == 0 ? "" : ", and " + later + " more were cancelled or filled while the command waited");
        } else if (command instanceof Transfer && outcome == Reason.NONE) {
            report.field("repeated", session.isRepeat());
            result = session.isRepeat() ? "already booked with this id; nothing has changed" : result;
        } else if (command instanceof ChangeInstrumentState && outcome == Reason.ILLEGAL_TRANSITION) {
            result = outcome + ": the instrument's state does not allow this";
        }
        report.line("%s: %s", what, result);
        return outcome;
    }
}
