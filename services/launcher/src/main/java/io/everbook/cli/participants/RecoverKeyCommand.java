package io.everbook.cli.participants;

import io.everbook.api.DefineKey;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.protocol.Reason;
import io.everbook.site.SiteConfig;
import io.everbook.site.inquiry.KeyRecovery;
import io.everbook.site.state.Roster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code everbook participants recover} approves a new operator key from one member's host. */
@Command(
    name = "recover",
    description = "Replace a lost operator key. Run this on the hosts of a majority of the members within an hour."
        + " Exits with 1 while more approvals are needed.")
final class RecoverKeyCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME",
        description = "Name of the key. An operator's key of the same name is replaced.")
    private String name;

    @Parameters(index = "1", paramLabel = "PROOF",
        description = "Public key or digest, which 'everbook key' prints after 'auth.N='.")
    private String proof;

    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "Configuration file of the member on this host.")
    private Path config;

    @Option(names = "--reason", paramLabel = "TEXT", required = true, description = "Reason for the audit trail.")
    private String reason;

    @Mixin
    private Report report;

    @Override
    public Integer call() {
        final String known = DefineKeyCommand.checkedProof(name, proof);
        // The fields have the same limits as those of DefineKey.
        new DefineKey().name(name).proof(known);
        if (reason.isBlank()) {
            throw new EverbookException("--reason is empty; say why the key is replaced");
        }
        final SiteConfig site = SiteConfig.load(config);
        final KeyRecovery recovery = new KeyRecovery(site);
        final Reason outcome = recovery.approve(name, known, reason);
        report.line("key %s: %s", name, explain(outcome, site, recovery.roster()));
        report.field("key", name).field("site", site.name()).field("inForce", outcome == Reason.NONE)
            .field("outcome", outcome == Reason.NONE ? "DONE" : outcome.name()).end();
        return outcome == Reason.NONE ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private static String explain(final Reason outcome, final SiteConfig site, final Roster roster) {
        return switch (outcome) {
            case NONE -> "in force";
            case AWAITS_APPROVAL -> "approved by " + site.name() + ". It takes effect when "
                + (roster.members().size() / 2 + 1) + " of " + Roster.names(roster.members())
                + " have approved the same name and key within an hour";
            case NOT_AUTHORISED -> outcome + ": the request must come from " + site.host() + ", and " + site.name()
                + " must be a member that has caught up";
            case UNKNOWN_TEMPLATE -> outcome + ": key recovery needs logic version 7";
            case INVALID_COMBINATION -> outcome + ": this key is registered under another name; generate a new one";
            case TOO_MANY -> outcome + ": the operator cannot have more keys; use the name of the lost key";
            default -> outcome.name();
        };
    }
}
