package io.everbook.cli.backup;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code everbook backup branches} lists the histories in a backup, and records an operator's choice between them. */
@Command(
    name = "branches",
    description = "List the histories that promotions and restores have left in a backup, or choose the one that a"
        + " restore uses by default.")
final class BackupBranchesCommand implements Callable<Integer> {
    @Option(names = "--from", paramLabel = "TARGET", required = true,
        description = "The backup: a directory, or s3://BUCKET/PREFIX.")
    private String from;

    @Option(names = "--choose", paramLabel = "ID",
        description = "Make this branch the default, and dismiss the others until they grow. Nothing is deleted.")
    private String chosen;

    @Mixin
    private TargetOptions target;

    @Mixin
    private Report report;

    @Override
    public Integer call() {
        final ObjectStore store = target.open(from);
        if (chosen != null) {
            final Branches before = new Branches(store);
            before.choose(before.named(chosen));
        }
        final Branches branches = new Branches(store);
        report.line("The branches in %s are:%n%s", from, branches.text());
        report.field("branches", branches.fields()).end();
        return ExitCode.DONE;
    }
}
