package io.everbook.cli.journal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code everbook journal} groups the journal tools. None of them modifies the records that it reads. */
@Command(
    name = "journal",
    description = "Verify, print, compare, copy and archive journals. These commands never modify the records of the"
        + " source journal.",
    subcommands = {
        JournalArchiveCommand.class, JournalCopyCommand.class, JournalCutCommand.class, JournalDiffCommand.class,
        JournalDumpCommand.class, JournalReplayCommand.class, JournalRestoreCommand.class, JournalVerifyCommand.class},
    synopsisSubcommandLabel = "COMMAND")
public final class JournalCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    public JournalCommand() {
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing journal command.");
    }
}
