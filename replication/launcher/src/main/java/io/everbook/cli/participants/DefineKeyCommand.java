package io.everbook.cli.participants;

import io.everbook.api.DefineKey;
import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.cli.journal.TimeArgument;
import io.everbook.engine.access.KeyCommandParser;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * {@code everbook participants key}: gives a participant a key.
 */
@Command(
    name = "key",
    description = "Gives a participant a key. One of the same name is replaced, and its connections end.")
final class DefineKeyCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "PARTICIPANT")
    private int participant;

    @Parameters(index = "1", paramLabel = "NAME", description = "Of the person or the program that holds it.")
    private String name;

    @Parameters(index = "2", paramLabel = "PROOF", description = "What 'everbook key' printed behind 'auth.N='.")
    private String proof;

    @Option(names = "--rights", paramLabel = "RIGHT", split = ",", defaultValue = "TRADER",
        description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    private KeyRight[] rights;

    @Option(names = "--sessions", paramLabel = "ID", split = ",", description = "The only ones that it opens.")
    private int[] sessions = {};

    @Option(names = "--from", paramLabel = "NETWORK", split = "\\s*,\\s*", splitSynopsisLabel = ",",
        description = "The only addresses that it is taken from, such as 10.20.0.0/16.")
    private List<String> networks = new ArrayList<>();

    @Option(names = "--expires", paramLabel = "TIME", converter = TimeArgument.Converter.class,
        description = "Such as 2027-06-30T00:00:00Z.")
    private TimeArgument expires;

    @Mixin
    private AdminCommandRunner errand;

    @Override
    public Integer call() {
        final String known = proof.replaceFirst("^auth\\.\\d+=", "").toLowerCase(Locale.ROOT);
        require(
            KeyCommandParser.isName(name), "a key's name is made of letters, digits and . _ @ -, and is not 'auth'");
        require(KeyCommandParser.isProof(known),
            "PROOF is what 'everbook key' printed behind 'auth.N=', and nothing private");
        networks.forEach(network -> require(!network.isEmpty() && KeyCommandParser.areNetworks(network),
            "--from: '" + network + "' is no IP address, and no network such as 10.20.0.0/16"));
        require(IntStream.of(sessions).allMatch(session -> session > 0), "--sessions are numbered from 1");
        require(expires == null || expires.timeNs() > TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()),
            "--expires lies in the past");
        return errand.step("key " + name, new DefineKey().participant(participant).name(name).proof(known)
            .rights(rights).sessions(sessions).networks(String.join(",", networks))
            .expireTimeNs(expires == null ? 0 : expires.timeNs())).run();
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
