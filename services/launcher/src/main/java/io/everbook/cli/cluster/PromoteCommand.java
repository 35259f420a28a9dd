package io.everbook.cli.cluster;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.standby.Drill;
import io.everbook.standby.Promotion;
import io.everbook.standby.PromotionReport;
import io.everbook.standby.Standby;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * {@code everbook promote} promotes a standby after the loss of the quorum or in a planned migration. As a drill, it
 * promotes an isolated copy.
 */
@Command(name = "promote",
    description = "Promote a standby to take over the exchange, after the loss of the quorum or as a planned"
        + " migration. Exits with 1 if the site refuses.")
public final class PromoteCommand implements Callable<Integer> {
    private static final String ROW = "%10s %12s %14s %14s %14s";

    @Mixin
    private StandbyOptions options;

    @Option(names = "--planned",
        description = "Migrate while the members are running. No command is lost and no instrument is halted.")
    private boolean planned;

    @Option(names = "--members", paramLabel = "NAME", split = ",",
        description = "The voting members after the promotion (default: only the promoted site).")
    private List<String> members = List.of();

    @Option(names = "--force",
        description = "Promote a site that lacks the promotion right. Warning: " + PromotionBlocker.RISK
            + ". On a site that reports a FORK, this keeps that site's history and discards the other.")
    private boolean force;

    @Option(names = "--keep-trading",
        description = "Continue trading at once, instead of halting the instruments until 'everbook reopen'.")
    private boolean keepTrading;

    @Option(names = "--drill",
        description = "Test the promotion on an isolated copy while the standby continues to replicate. Run this on"
            + " the standby's host.")
    private boolean drill;

    @Option(names = "--as-session", paramLabel = "ID", defaultValue = "${env:EVERBOOK_SESSION:-1}",
        description = "In a drill with credentials, the operator's session to log on with (default: the environment"
            + " variable EVERBOOK_SESSION, or 1).")
    private int session;

    @Mixin
    private DrillOptions drills;

    @Mixin
    private Report report;

    public PromoteCommand() {
    }

    @Override
    public Integer call() throws IOException {
        if (drill ? planned || force || keepTrading || !members.isEmpty() : planned && force) {
            throw new EverbookException(drill ? "--drill cannot be combined with --planned, --members, --force or"
                + " --keep-trading"
                : "--planned cannot be combined with --force");
        }
        if (drill) {
            final Drill each = options.drill(session);
            final int exitCode = drills.run(results -> drillOnce(each, results));
            report.field("drills", drills.results()).end();
            return exitCode;
        }
        final Promotion promotion =
            new Promotion(options.reason()).planned(planned).members(members).force(force).keepTrading(keepTrading);
        final Standby standby = options.standby();
        if (force) {
            report.field("risk", PromotionBlocker.RISK).line("--force: %s", PromotionBlocker.RISK);
        }
        return StandbyOptions.attempt(report, () -> print(standby.promote(promotion)));
    }

    private void print(final PromotionReport done) {
        report.field("site", done.site()).field("generation", done.generation()).field("members", done.members())
            .field("received", done.received().toString()).field("leaderMs", done.leaderMs())
            .field("lastSequence", done.lastSequence()).field("behind", done.behind()).field("outage", done.outage())
            .field("sessions", done.sessions()).field("cut", done.cut()).field("file", done.file());
        report.line("generation %d: members %s; leader elected after %d ms", done.generation(),
            String.join(", ", done.members()), done.leaderMs());
        if (planned) {
            report.line("migrated at sequence %d; nothing was lost", done.lastSequence());
        } else {
            printLoss(done);
        }
        report.line("report saved on %s in %s", done.site(), done.file());
    }

    private void printLoss(final PromotionReport done) {
        report.line("records kept up to sequence %d; %d later records are known to be lost, and more may be",
            done.lastSequence(), done.behind());
        report.line("commands and events after the kept numbers are lost; each client reports its own loss:");
        report.line(ROW, "session", "participant", "kept command", "known lost", "kept event");
        done.sessions().stream().filter(each -> each.loggedOn() || each.knownCommand() > each.keptCommand())
            .forEach(each -> report.line(ROW, each.session(), each.participant(), each.keptCommand(),
                each.knownCommand() - each.keptCommand(), each.keptEvent()));
        if (done.cut()) {
            report.line("further sessions are listed in the saved report");
        }
        report.line(done.outage() ? "instruments are halted; reopen them with 'everbook reopen --plan'"
            : "instruments keep their trading state");
    }

    private int drillOnce(final Drill each, final Map<String, Object> results) {
        try {
            final Drill.Proof proof = each.run();
            results.putAll(new TreeMap<>(Map.of("proven", true, "sequence", proof.sequence(),
                "leaderMs", proof.leaderMs(), "notTraded", proof.notTraded())));
            report.line("drill passed: a copy at sequence %d became leader after %d ms, and %s",
                proof.sequence(), proof.leaderMs(),
                proof.notTraded().isEmpty() ? "two test sessions traded" : "decided commands. Its test sessions could"
                    + " not trade, which is expected with risk checks or dual control: " + proof.notTraded());
            return ExitCode.DONE;
        } catch (final EverbookException failed) {
            results.put("proven", false);
            results.put("refused", failed.getMessage());
            report.line("drill failed: %s", failed.getMessage());
            return ExitCode.CHECK_FAILED;
        }
    }
}
