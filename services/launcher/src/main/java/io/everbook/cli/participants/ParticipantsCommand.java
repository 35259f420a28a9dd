package io.everbook.cli.participants;

import io.everbook.api.AwaitSafe;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.api.LogOutParticipant;
import io.everbook.api.RequireApproval;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetQuota;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.cli.journal.AdminCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.Set;

/** {@code everbook participants} manages authentication, authorisation and quotas on a running cluster. */
@Command(
    name = "participants",
    description = "Manage participants and their sessions, keys and quotas on a running cluster. Exits with 1 if a"
        + " change is rejected or awaits approval.",
    subcommands = {DefineKeyCommand.class, ParticipantListCommand.class, RecoverKeyCommand.class})
public final class ParticipantsCommand {
    public ParticipantsCommand() {
    }

    /** The roles that a session can have. */
    enum SessionRole { TRADER, RISK, MARKET_OPS, SYSTEM, CUSTODY, WITHDRAW, ENROL, PRICES }

    @Command(description = "Add a participant.")
    int add(
        @Parameters(paramLabel = "PARTICIPANT", description = "Participant id.") final int participant,
        @Mixin final AdminCommandRunner runner) {
        return runner.step("participant " + participant, new DefineParticipant().participant(participant)).run();
    }

    @Command(description = "Create sessions for a participant.")
    int session(
        @Parameters(index = "0", paramLabel = "PARTICIPANT", description = "Participant id.") final int participant,
        @Parameters(index = "1", paramLabel = "SESSION", split = ",", arity = "1",
            description = "Ids of the new sessions.")
        final List<Integer> sessions,
        @Option(names = "--roles", paramLabel = "ROLE", split = ",", defaultValue = "TRADER",
            description = "Roles: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).") final Set<SessionRole> roles,
        @Option(names = "--window", paramLabel = "N", defaultValue = "64",
            description = "Maximum number of commands in flight, a power of two (default:"
                + " ${DEFAULT-VALUE}).") final int window,
        @Mixin final AdminCommandRunner runner) {
        for (final SessionRole sole : List.of(SessionRole.CUSTODY, SessionRole.ENROL, SessionRole.PRICES)) {
            if (roles.contains(sole) && roles.size() > 1) {
                throw new EverbookException("--roles is " + roles + ", but " + sole + " must be a session's only role");
            }
        }
        if (roles.contains(SessionRole.CUSTODY) || roles.contains(SessionRole.WITHDRAW)
            || roles.contains(SessionRole.ENROL) || roles.contains(SessionRole.PRICES)) {
            requireMoneyRules(runner);
        }
        sessions.forEach(session -> runner.step("session " + session, new DefineSession()
            .newSession(session).participant(participant).window(window)
            .trader(roles.contains(SessionRole.TRADER)).risk(roles.contains(SessionRole.RISK))
            .marketOps(roles.contains(SessionRole.MARKET_OPS)).system(roles.contains(SessionRole.SYSTEM))
            .custody(roles.contains(SessionRole.CUSTODY)).withdraw(roles.contains(SessionRole.WITHDRAW))
            .enrol(roles.contains(SessionRole.ENROL)).prices(roles.contains(SessionRole.PRICES))));
        return runner.run();
    }

    /**
     * Adds a harmless first step that earlier logic versions reject. They would define a key without CUSTODY,
     * WITHDRAW, ENROL and PRICES, because those rights occupy what is padding to them.
     */
    static void requireMoneyRules(final AdminCommandRunner runner) {
        runner.step("check for logic version 7", new AwaitSafe());
    }

    @Command(description = "Revoke a key and close its connections.")
    int revoke(
        @Parameters(index = "0", paramLabel = "PARTICIPANT", description = "Participant id.") final int participant,
        @Parameters(index = "1", paramLabel = "NAME",
            description = "Name of the key. Use 'auth' for the key in the sites' configuration files.")
        final String name,
        @Mixin final AdminCommandRunner runner) {
        return runner.step("revoke " + name, new RevokeKey().participant(participant).name(name)).run();
    }

    @Command(description = "Close a participant's connections. It can log on again unless its keys are revoked.")
    int logout(
        @Parameters(paramLabel = "PARTICIPANT", description = "Participant id.") final int participant,
        @Mixin final AdminCommandRunner runner) {
        return runner.step("log out " + participant, new LogOutParticipant().participant(participant)).run();
    }

    @Command(description = "Set a participant's connection and rate limits. An omitted limit becomes unlimited.")
    int limit(
        @Parameters(paramLabel = "PARTICIPANT", description = "Participant id.") final int participant,
        @Option(names = "--connections", paramLabel = "N", description = "Maximum concurrent connections.")
        final int connections,
        @Option(names = "--messages", paramLabel = "N", description = "Maximum commands per"
            + " second.") final int messages,
        @Option(names = "--questions", paramLabel = "N", description = "Maximum queries per second.")
        final int questions,
        @Mixin final AdminCommandRunner runner) {
        return runner.step("quota of " + participant, new SetQuota()
            .participant(participant).connections(connections).messages(messages).questions(questions)).run();
    }

    @Command(description = "Require dual control (approval by a second person) for a type of command. Key changes and"
        + " this command then require it too.")
    int approval(
        @Parameters(paramLabel = "COMMAND",
            description = "Name of the admin command, such as AdjustBalance or MoveLeader.") final String name,
        @Option(names = "--off", description = "Remove the requirement.") final boolean off,
        @Mixin final AdminCommandRunner runner) {
        final RequireApproval command = new RequireApproval().commandTemplate(AdminCommands.template(name));
        return runner.step("approval of " + name, command.required(!off)).run();
    }
}
