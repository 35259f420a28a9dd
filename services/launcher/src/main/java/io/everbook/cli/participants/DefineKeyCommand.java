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

/** {@code everbook participants key} registers a key for a participant. */
@Command(
    name = "key",
    description = "Register a key for a participant. An existing key of the same name is replaced, and its connections"
        + " are closed.")
final class DefineKeyCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "PARTICIPANT", description = "Participant id.")
    private int participant;

    @Parameters(index = "1", paramLabel = "NAME",
        description = "Name of the key, which identifies the person or program that holds it.")
    private String name;

    @Parameters(index = "2", paramLabel = "PROOF",
        description = "Public key or digest, which 'everbook key' prints after 'auth.N=', or the proof that 'everbook"
            + " secret hmac' prints.")
    private String proof;

    @Option(names = "--rights", paramLabel = "RIGHT", split = ",", defaultValue = "TRADER",
        description = "Rights of the key: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private KeyRight[] rights;

    @Option(names = "--sessions", paramLabel = "ID", split = ",", description = "Restrict the key to these sessions.")
    private int[] sessions = {};

    @Option(names = "--from", paramLabel = "NETWORK", split = "\\s*,\\s*", splitSynopsisLabel = ",",
        description = "Accept the key only from these addresses or networks, such as 10.20.0.0/16.")
    private List<String> networks = new ArrayList<>();

    @Option(names = "--expires", paramLabel = "TIME", converter = TimeArgument.Converter.class,
        description = "Expiry time, such as 2027-06-30T00:00:00Z (default: never).")
    private TimeArgument expires;

    @Mixin
    private AdminCommandRunner runner;

    @Override
    public Integer call() {
        final String known = checkedProof(name, proof);
        networks.forEach(network -> require(!network.isEmpty() && KeyCommandParser.areNetworks(network),
            "--from: '" + network + "' is not a valid IP address or network; expected a value such as 10.20.0.0/16"));
        require(IntStream.of(sessions).allMatch(session -> session > 0), "--sessions: ids must be 1 or greater");
        require(expires == null || expires.timeNs() > TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()),
            "--expires must be in the future");
        final boolean isHmac = known.startsWith(KeyCommandParser.HMAC);
        require(!isHmac || (KeyRight.bits(rights) & ~KeyCommandParser.CUSTOMER_RIGHTS) == 0,
            "--rights is " + List.of(rights) + ", but an HMAC key can have only TRADER and DROP_COPY");
        if (isHmac || KeyRight.bits(rights) >= KeyRight.CUSTODY.bit()) {
            ParticipantsCommand.requireMoneyRules(runner);
        }
        return runner.step("key " + name, new DefineKey().participant(participant).name(name).proof(known)
            .rights(rights).sessions(sessions).networks(String.join(",", networks))
            .expireTimeNs(expires == null ? 0 : expires.timeNs())).run();
    }

    /** Validates a key, and returns its proof as the log stores it. */
    static String checkedProof(final String name, final String proof) {
        final String known = proof.replaceFirst("^auth\\.\\d+=", "").toLowerCase(Locale.ROOT);
        require(
            KeyCommandParser.isName(name), "a key's name must consist of letters, digits and . _ @ -, and must not be"
                + " 'auth'");
        require(KeyCommandParser.isProof(known),
            "PROOF must be the value that 'everbook key' prints after 'auth.N=', not the private key or secret");
        require(!KeyCommandParser.hasSmallOrder(known), KeyCommandParser.SMALL_ORDER);
        return known;
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
