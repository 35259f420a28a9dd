package io.everbook.cli;

import io.everbook.cli.support.Report;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code everbook completion} prints a shell script that completes commands and options. */
@Command(name = "completion",
    description = "Print a completion script for Bash and Zsh. Load it with 'source <(everbook completion)'.")
final class CompletionCommand implements Runnable {
    @Mixin
    private Report report;

    @Override
    public void run() {
        final String script = AutoComplete.bash("everbook", Everbook.commandLine());
        report.line("%s", script);
        report.field("script", script).end();
    }
}
