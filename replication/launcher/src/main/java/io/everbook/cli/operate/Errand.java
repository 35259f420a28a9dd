package io.everbook.cli.operate;

import io.everbook.api.Command;
import io.everbook.cli.ExitCode;
import io.everbook.cli.Report;
import io.everbook.protocol.Reason;
import io.everbook.site.PeerStatus;
import picocli.CommandLine.Mixin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A mixin of commands that a person sends to the log: logs on, sends them one by one, and tells what came of each.
 */
final class Errand {
    @Mixin
    private Sites sites;

    @Mixin
    private Person person;

    @Mixin
    private Report report;

    private final Map<String, Command<?>> steps = new LinkedHashMap<>();

    Errand step(final String what, final Command<?> command) {
        steps.put(what, command);
        return this;
    }

    /** For what is told in place of a {@link #run}. */
    Report report() {
        return report;
    }

    Map<Integer, PeerStatus> statuses(final long timeoutMs) {
        return sites.statuses(person.credentials(), timeoutMs);
    }

    /** Ends at the first that is rejected; what waits for a second person doesn't hold up the next. */
    int run() {
        final List<Map<String, String>> results = new ArrayList<>();
        boolean done = true;
        try (OperatorSession session = person.logOn(sites.client())) {
            for (final Map.Entry<String, Command<?>> step : steps.entrySet()) {
                final Reason outcome = session.send(step.getValue());
                report.line("%s: %s", step.getKey(), OperatorSession.explain(outcome));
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
}
