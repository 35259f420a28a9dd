package io.everbook.cli.participants;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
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
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.Callable;

/**
 * {@code everbook key}: makes what a participant logs on with, and what the sites know it by.
 */
@Command(
    name = "key",
    description = "Makes a participant's key, which it keeps to itself, and the line by which every site knows it.")
public final class KeyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PARTICIPANT", description = "Its number, from 1.")
    private int participant;

    @Option(names = "--secret",
        description = "A secret instead, for a client that can't sign: it crosses the network at each logon.")
    private boolean secret;

    @Option(names = "--to", paramLabel = "FILE",
        description = "A new file for what the participant keeps, open to its owner alone, in place of printing that.")
    private Path file;

    @Mixin
    private Report report;

    /**
     * Creates the command.
     */
    public KeyCommand() {
    }

    @Override
    public Integer call() {
        if (participant < 1) {
            throw new ParameterException(spec.commandLine(), "participants are numbered from 1, not " + participant);
        }
        final NewKey key = secret ? NewKey.secret() : NewKey.pair();
        tell(key.own(), key.known());
        return ExitCode.DONE;
    }

    private void tell(final String own, final String known) {
        if (file == null) {
            report.line("for the participant alone, as its secret, or with its number as EVERBOOK_CREDENTIALS:");
            report.line("%d:%s", participant, own);
        } else {
            write(participant + ":" + own + "\n");
            report.line("for the participant alone, as its --credentials-file: %s", file);
        }
        report.line("for every site's configuration, or what follows the '=' for 'everbook participants key':");
        report.line("auth.%d=%s", participant, known);
        report.field("participant", participant).field("secret", file == null ? own : null).field("auth", known).end();
    }

    private void write(final String credentials) {
        try {
            Files.writeString(Files.createFile(file,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))), credentials);
        } catch (final FileAlreadyExistsException ex) {
            throw new EverbookException(file + " is there already, and may hold a key: name another file", ex);
        } catch (final IOException ex) {
            throw new EverbookException("can't write " + file + ": " + ex, ex);
        }
    }
}
