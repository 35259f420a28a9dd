package io.everbook.testkit.demo;

import io.everbook.cli.support.Report;
import io.everbook.protocol.Reason;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.check.InDoubt;
import io.everbook.testkit.verify.check.InDoubt.Asked;
import io.everbook.testkit.verify.client.Market;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports the results of a demo run as text or JSON, and writes a report file that also lists every command in doubt.
 */
final class DemoReport {
    private static final int FIRST_FEW = 3;
    private static final int FIRST_OF_A_WAY = 3;
    private final DemoConfig config;
    private final DemoRun run;
    private final DemoChecks checks;
    private final Workspace workspace;
    private final double seconds;
    private final List<InDoubt> inDoubt = new ArrayList<>();

    /**
     * Creates the report.
     *
     * @param run the finished run.
     * @param checks the completed checks.
     * @param seconds the elapsed time.
     */
    DemoReport(
        final DemoConfig config, final DemoRun run, final DemoChecks checks, final Workspace workspace,
        final double seconds) {
        this.config = config;
        this.run = run;
        this.checks = checks;
        this.workspace = workspace;
        this.seconds = seconds;
        for (int i = 0; i < run.failovers().size(); i++) {
            inDoubt.addAll(checks.inDoubt(i));
        }
    }

    /** Prints the report as text. */
    void print(final Report report) {
        report.line("");
        printCounts(report);
        printFailovers(report);
        report.line("longest outage of the run, including the restarts of killed sites: %,d ms",
            run.longestOutageMs());
        printInDoubt(report);
        printJournals(report);
        printFailures(report);
        report.line("%s, %.1f s%s", config.flow(), seconds,
            checks.isClean() ? "" : ", the sites' files and logs are in " + workspace.disk());
        report.line("correctness %s, timing %s", verdict(checks.isCorrect()), verdict(checks.isTimely()));
        report.line("%s", verdict(checks.isClean()));
    }

    /** Fills the command's JSON object, and writes the file that holds every command in doubt too. */
    void write(final Report report) {
        final Map<String, Object> fields = fields();
        fields.forEach(report::field);
        fields.put("inDoubtCommands", inDoubtCommands());
        try {
            Files.writeString(workspace.report(), Report.toJson(fields) + System.lineSeparator());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + workspace.report(), e);
        }
    }

    private static String verdict(final boolean holds) {
        return holds ? "VALID" : "INVALID";
    }

    private void printCounts(final Report report) {
        report.line("%d sites: %s", DemoConfig.SITES.size(), String.join(", ", DemoConfig.SITES));
        report.line("sent %,d at %,.0f/s from %d sessions of %d participants, acknowledged %,d, lost %d, duplicated %d",
            run.clients().sent(), checks.rate(), Market.sessions().size(), Market.participants(),
            run.clients().answered(), checks.lost(), checks.duplicated());
    }

    private void printFailovers(final Report report) {
        for (int i = 0; i < run.failovers().size(); i++) {
            final Failover failover = run.failovers().get(i);
            report.line("failover %d: %s, %s", i + 1, failover.leader(), failover.cause().words());
            report.line("  in flight %d, committed but unacknowledged %d; failover time %,.0f ms",
                failover.inFlight(), checks.committedUnanswered(i), failover.gapMs());
            report.line("  %s is the new leader; %s restarted and caught up after %,.0f ms", failover.newLeader(),
                failover.leader(), failover.caughtUpMs());
        }
    }

    private void printInDoubt(final Report report) {
        report.line("in doubt %d, resolved %d; examples of each kind of resolution:", inDoubt.size(),
            resolved());
        for (final Asked asked : Asked.values()) {
            final List<InDoubt> these = inDoubt.stream().filter(command -> command.asked() == asked).toList();
            if (!these.isEmpty()) {
                report.line("  %d %s", these.size(), asked.words());
                these.stream().limit(FIRST_OF_A_WAY).forEach(command -> report.line("    session %d command %d: %s",
                    command.session(), command.number(), answerAndPlace(command)));
            }
        }
        report.line("  all %d are listed with their responses and sequences in %s", inDoubt.size(), workspace.report());
    }

    private void printJournals(final Report report) {
        report.line("fills at the clients and in the journal: %s (%,d, of which %,d passive); missing or wrong events:"
            + " %d",
            checks.fills().different() == 0 ? "equal" : checks.fills().different() + " DIFFERENT",
            checks.fills().all(), checks.fills().passive(), checks.missedEvents());
        report.line("journals of the %d sites, compared byte for byte without the engine: %s, last sequence %,d",
            DemoConfig.SITES.size(), checks.areJournalsEqual() ? "equal" : "NOT EQUAL", checks.lastSequence());
    }

    private void printFailures(final Report report) {
        checks.failures().forEach((invariant, examples) -> {
            examples.stream().limit(FIRST_FEW).forEach(what -> report.line("FAILED %s: %s", invariant, what));
            if (examples.size() > FIRST_FEW) {
                report.line("FAILED %s: further violations omitted", invariant);
            }
        });
    }

    private long resolved() {
        return inDoubt.stream().filter(InDoubt::isResolved).count();
    }

    private static String answerAndPlace(final InDoubt command) {
        return command.isResolved() ? answer(command) + " at sequence " + command.sequence() : answer(command);
    }

    private static String answer(final InDoubt command) {
        if (!command.isResolved()) {
            return "no answer";
        }
        return command.result() == 0 ? "accepted" : "rejected " + Reason.get((short) command.result());
    }

    private Map<String, Object> fields() {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("sites", DemoConfig.SITES.size());
        fields.put("siteNames", DemoConfig.SITES);
        fields.put("sent", run.clients().sent());
        fields.put("acknowledged", run.clients().answered());
        fields.put("lost", checks.lost());
        fields.put("duplicated", checks.duplicated());
        fields.put("inDoubt", inDoubt.size());
        fields.put("inDoubtResolved", resolved());
        fields.put("failovers", failovers());
        fields.put("longestSilenceMs", run.longestOutageMs());
        fields.put("journalsEqual", checks.areJournalsEqual());
        fields.put("lastSequence", checks.lastSequence());
        fields.put("seed", config.seed());
        fields.put("commandsPerSecond", Math.round(checks.rate()));
        fields.put("fills", checks.fills().all());
        fields.put("passiveFills", checks.fills().passive());
        fields.put("fillsDifferent", checks.fills().different());
        fields.put("holes", checks.missedEvents());
        fields.put("checks", checked());
        fields.put("failures", failures());
        fields.put("seconds", Math.round(seconds * 10) / 10.0);
        fields.put("report", workspace.report().toString());
        fields.put("correctness", verdict(checks.isCorrect()));
        fields.put("timing", verdict(checks.isTimely()));
        fields.put("verdict", verdict(checks.isClean()));
        return fields;
    }

    private List<Map<String, Object>> failovers() {
        final List<Map<String, Object>> failovers = new ArrayList<>();
        for (int i = 0; i < run.failovers().size(); i++) {
            final Failover failover = run.failovers().get(i);
            final Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("cause", failover.cause().name());
            fields.put("gapMs", Math.round(failover.gapMs()));
            fields.put("inFlight", failover.inFlight());
            fields.put("longestSilenceMs", Math.round(failover.longestOutageMs()));
            fields.put("leader", failover.leader());
            fields.put("newLeader", failover.newLeader());
            fields.put("committedUnanswered", checks.committedUnanswered(i));
            fields.put("stoppedAtSequence", failover.stoppedAt());
            fields.put("caughtUpMs", Math.round(failover.caughtUpMs()));
            failovers.add(fields);
        }
        return failovers;
    }

    private Map<String, Object> checked() {
        final Map<String, Object> checked = new LinkedHashMap<>();
        checks.counts().forEach((what, count) -> checked.put(what, Map.of("checked", count[0], "violated", count[1])));
        return checked;
    }

    private List<String> failures() {
        final List<String> failures = new ArrayList<>();
        checks.failures().forEach((invariant, examples) ->
            examples.forEach(what -> failures.add(invariant + ": " + what)));
        return failures;
    }

    private List<Map<String, Object>> inDoubtCommands() {
        final List<Map<String, Object>> commands = new ArrayList<>();
        for (int i = 0; i < run.failovers().size(); i++) {
            final int failover = i + 1;
            checks.inDoubt(i).forEach(command -> commands.add(json(command, failover)));
        }
        return commands;
    }

    private static Map<String, Object> json(final InDoubt command, final int failover) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session", command.session());
        fields.put("number", command.number());
        fields.put("failover", failover);
        fields.put("asked", command.asked().name());
        fields.put("answer", answer(command));
        fields.put("sequence", command.sequence());
        fields.put("answerMs", command.isResolved() ? command.answerNs() / 1_000_000 : -1);
        return fields;
    }
}
