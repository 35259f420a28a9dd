package io.everbook.cli.participants;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.gateway.admin.AdminTokens;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.site.access.NewKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;

/** {@code everbook secret} generates the secrets that only gateways can verify. */
@Command(name = "secret", description = "Generate an HMAC master key, a customer's HMAC key or an admin token.")
public final class SecretCommand {
    private static final String NEW_FILE = "New file for the secret, readable only by its owner.";

    public SecretCommand() {
    }

    @Command(description = "Generate a master key for the gateways' hmac.masterKeyFiles, and print its id.")
    int master(
        @Option(names = "--to", paramLabel = "FILE", required = true, description = NEW_FILE) final Path file,
        @Mixin final Report report) {
        final MasterKey master = MasterKey.generate();
        KeyCommand.write(file, master.text() + "\n");
        report.line("master key %s: %s", master.id(), file);
        report.field("masterKey", master.id()).field("file", file.toString()).end();
        return ExitCode.DONE;
    }

    @Command(description = "Generate a bearer token for a gateway's admin.tokenFile.NAME.")
    int token(
        @Option(names = "--to", paramLabel = "FILE", required = true, description = NEW_FILE) final Path file,
        @Mixin final Report report) {
        KeyCommand.write(file, AdminTokens.generate() + "\n");
        report.line("token: %s", file);
        report.field("file", file.toString()).end();
        return ExitCode.DONE;
    }

    @Command(description = "Generate a participant's HMAC secret, and print the proof for 'everbook participants key'.")
    int hmac(
        @Parameters(index = "0", paramLabel = "PARTICIPANT", description = "Participant id.") final int participant,
        @Parameters(index = "1", paramLabel = "NAME",
            description = "Name of the key. The secret is valid only under this name.") final String name,
        @Option(names = "--master", paramLabel = "FILE", required = true,
            description = "File of the master key.") final Path master,
        @Option(names = "--to", paramLabel = "FILE", required = true, description = NEW_FILE) final Path file,
        @Mixin final Report report) {
        if (participant < 1) {
            throw new EverbookException("PARTICIPANT must be 1 or greater, not " + participant);
        }
        final NewKey key = MasterKey.read("--master", master).newKey(participant, name);
        final String proof = DefineKeyCommand.checkedProof(name, key.known());
        KeyCommand.write(file, key.own() + "\n");
        report.line("secret: %s%npass this proof to 'everbook participants key %d %s':", file, participant, name);
        report.line("%s", proof);
        report.field("proof", proof).field("file", file.toString()).end();
        return ExitCode.DONE;
    }
}
