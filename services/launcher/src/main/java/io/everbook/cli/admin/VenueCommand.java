package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.venue.Venue;
import io.everbook.venue.VenueFile;
import io.everbook.venue.VenuePlan;
import io.everbook.venue.VenueResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code everbook venue} compares a running exchange with a venue file, applies the file, or exports one. */
@Command(name = "venue",
    description = "Manage assets, instruments, fees, calendars, firms, accounts and keys with a YAML file.")
public final class VenueCommand {
    private static final int MAX_KEPT_SHOWN = 20;

    public VenueCommand() {
    }

    /** The options that decide what is compared. */
    static final class FileOptions {
        @Parameters(paramLabel = "FILE", description = "The venue file.")
        private Path path;

        @Option(names = "--resume-withdrawals",
            description = "Let the file's withdrawal limits replace a limit of 0, which otherwise stays in force.")
        private boolean resumesWithdrawals;
    }

    @Command(description = "Check a venue file and show what 'apply' would change.")
    int plan(
        @Mixin final FileOptions options,
        @Option(names = "--check", description = "Exit with 1 if there is anything to change.") final boolean check,
        @Mixin final RemoteVenue remote, @Mixin final Report report) {
        final VenueFile file = VenueFile.read(options.path);
        try (remote) {
            final VenuePlan plan = Venue.over(remote).resumeWithdrawals(options.resumesWithdrawals).plan(file);
            print(plan, report);
            report.end();
            return check && plan.commands() > 0 ? ExitCode.CHECK_FAILED : ExitCode.DONE;
        }
    }

    @Command(description = "Make the exchange match a venue file. Exits with 1 if commands await approval.")
    int apply(
        @Mixin final FileOptions options,
        @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "0",
            description = "Under dual control, wait this long for each approval, while a second person applies the"
                + " same file through another session (default: ${DEFAULT-VALUE}).") final int waitSeconds,
        @Mixin final RemoteVenue remote, @Mixin final Report report) {
        final VenueFile file = VenueFile.read(options.path);
        try (remote) {
            remote.defaultReason("venue apply " + options.path.getFileName());
            final VenueResult result = Venue.over(remote).resumeWithdrawals(options.resumesWithdrawals)
                .apply(file, plan -> print(plan, report), Duration.ofSeconds(waitSeconds));
            if (!result.isComplete()) {
                report.line("commands executed: %d; awaiting approval: %d; not sent yet: %d", result.executed(),
                    result.awaitingApproval(), result.remaining() - result.awaitingApproval());
                report.line("a second person must apply the same file within an hour%s",
                    result.remaining() == result.awaitingApproval() ? "" : "; take turns until it is done, or both"
                        + " run it at the same time with --wait 600, each with their own session");
            } else if (result.executed() > 0) {
                report.line("done: the exchange matches %s", options.path);
            }
            report.field("done", result.isComplete()).field("executed", result.executed())
                .field("awaitingApproval", result.awaitingApproval()).field("remaining", result.remaining()).end();
            return result.isComplete() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
        }
    }

    @Command(description = "Write the exchange's definitions as a venue file.")
    int export(
        @Option(names = "--to", paramLabel = "FILE",
            description = "File to create. It must not exist (default: standard output).") final Path to,
        @Mixin final RemoteVenue remote, @Mixin final Report report) throws IOException {
        if (to != null && Files.exists(to)) {
            throw new EverbookException("--to " + to + " already exists; choose another name, or delete it first");
        }
        try (remote) {
            final String text = Venue.over(remote).export();
            if (to == null) {
                report.field("venue", text).line("%s", text.stripTrailing());
            } else {
                Files.writeString(to, text, StandardOpenOption.CREATE_NEW);
                report.field("file", to.toString()).line("wrote %s", to);
            }
            report.end();
            return ExitCode.DONE;
        }
    }

    private static void print(final VenuePlan plan, final Report report) {
        plan.changes().forEach(change -> report.line("%s", change));
        plan.notes().forEach(note -> report.line("note: %s", note));
        if (!plan.kept().isEmpty()) {
            final int shown = Math.min(plan.kept().size(), MAX_KEPT_SHOWN);
            report.line("not in the file, and kept: %s%s", String.join(", ", plan.kept().subList(0, shown)),
                shown == plan.kept().size() ? "" : " and " + (plan.kept().size() - shown) + " more (see --json)");
        }
        if (plan.changes().isEmpty()) {
            report.line("nothing to change");
        } else {
            report.line("%d to add, %d to change, %d to remove; commands: %d%s", count(plan, VenuePlan.Action.ADD),
                count(plan, VenuePlan.Action.CHANGE), count(plan, VenuePlan.Action.REMOVE), plan.commands(),
                plan.approvals() == 0 ? "" : ", of which " + plan.approvals() + " under dual control");
        }
        report.field("changes", plan.changes().stream().map(VenueCommand::fields).toList()).field("kept", plan.kept())
            .field("notes", plan.notes()).field("commands", plan.commands()).field("approvals", plan.approvals());
    }

    private static Map<String, Object> fields(final VenuePlan.Change change) {
        return new TreeMap<>(Map.of("action", change.action().name(), "subject", change.subject(),
            "detail", change.detail(), "line", change.line()));
    }

    private static long count(final VenuePlan plan, final VenuePlan.Action action) {
        return plan.changes().stream().filter(change -> change.action() == action).count();
    }
}
