package io.everbook.cli.participants;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.client.Credentials;
import io.everbook.site.access.NewKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code everbook key} generates a participant's credentials and the value with which the sites verify them. */
@Command(
    name = "key",
    description = "Generate a participant's private key, and the public 'auth' line with which the sites verify it.")
public final class KeyCommand implements Callable<Integer> {
    private static final String PUBLIC_KEY_HEADER = "302a300506032b6570032100";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PARTICIPANT", description = "Participant id, 1 or greater.")
    private int participant;

    @Option(names = "--secret",
        description = "Generate a shared secret instead, for a client that cannot sign. The secret is sent over the"
            + " network at each logon.")
    private boolean secret;

    @Option(names = "--to", paramLabel = "FILE",
        description = "Write the private credentials to this new file, readable only by its owner, instead of printing"
            + " them.")
    private Path file;

    @Option(names = "--pem",
        description = "With --to NAME.key, also write the private key to NAME.pem and the public key to NAME.pub, in"
            + " the PEM format that OpenSSL and JSON clients read.")
    private boolean pem;

    @Mixin
    private Report report;

    public KeyCommand() {
    }

    @Override
    public Integer call() {
        if (participant < 1) {
            throw new ParameterException(spec.commandLine(), "PARTICIPANT must be 1 or greater, not " + participant);
        }
        if (pem && (secret || file == null)) {
            throw new ParameterException(spec.commandLine(), "--pem requires --to, and excludes --secret");
        }
        final NewKey key = secret ? NewKey.secret() : NewKey.pair();
        if (pem) {
            writePem(key);
        }
        print(key.own(), key.known());
        return ExitCode.DONE;
    }

    private void print(final String own, final String known) {
        if (file == null) {
            report.line("private credentials (for EVERBOOK_CREDENTIALS; the part after the id is the client's"
                + " secret):");
            report.line("%d:%s", participant, own);
        } else {
            write(file, participant + ":" + own + "\n");
            report.line("private credentials (for --credentials-file): %s", file);
        }
        report.line("to authorise the key, use this line in a venue file, with 'everbook participants key', or in every"
            + " site's configuration:");
        report.line("auth.%d=%s", participant, known);
        report.field("participant", participant).field("secret", file == null ? own : null).field("auth", known).end();
    }

    private void writePem(final NewKey key) {
        final String stem = file.toString().replaceFirst("\\.key$", "");
        final Path own = Path.of(stem + ".pem");
        final Path known = Path.of(stem + ".pub");
        for (final Path each : List.of(file, own, known)) {
            if (Files.exists(each, LinkOption.NOFOLLOW_LINKS)) {
                throw new EverbookException(each + " already exists and may contain a key; choose another file");
            }
        }
        write(own, pem("PRIVATE", Credentials.pkcs8(key.own())));
        write(known, pem("PUBLIC", HexFormat.of().parseHex(key.known().replace(Credentials.KEY, PUBLIC_KEY_HEADER))));
        report.field("privatePem", own.toString()).field("publicPem", known.toString())
            .line("private key in PEM format: %s%npublic key in PEM format: %s", own, known);
    }

    private static String pem(final String kind, final byte[] encoded) {
        return "-----BEGIN " + kind + " KEY-----\n" + Base64.getEncoder().encodeToString(encoded) + "\n-----END " + kind
            + " KEY-----\n";
    }

    static void write(final Path file, final String credentials) {
        try {
            Files.writeString(Files.createFile(file,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))), credentials);
        } catch (final FileAlreadyExistsException ex) {
            throw new EverbookException(file + " already exists and may contain a key; choose another file", ex);
        } catch (final IOException ex) {
            throw new EverbookException("cannot write " + file + ": " + ex, ex);
        }
    }
}
