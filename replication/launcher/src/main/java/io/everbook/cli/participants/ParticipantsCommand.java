package io.everbook.cli.participants;

import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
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

/**
 * {@code everbook participants}: who comes in, changed while the sites run.
 */
@Command(
    name = "participants",
    description = "Participants, their sessions, keys and quotas: in force at every site at once. Exit 1: rejected.",
    subcommands = {DefineKeyCommand.class, ParticipantListCommand.class})
public final class ParticipantsCommand {
    /**
     * Creates the command.
     */
    public ParticipantsCommand() {
    }

    /** What a session may be. */
    enum SessionRole { TRADER, RISK, MARKET_OPS, SYSTEM }

    @Command(description = "Adds a participant.")
    int add(@Parameters(paramLabel = "PARTICIPANT") final int participant, @Mixin final AdminCommandRunner errand) {
        return errand.step("participant " + participant, new DefineParticipant().participant(participant)).run();
    }

    @Command(description = "Gives a participant sessions.")
    int session(
        @Parameters(index = "0", paramLabel = "PARTICIPANT") final int participant,
        @Parameters(index = "1", paramLabel = "SESSION", split = ",") final List<Integer> sessions,
        @Option(names = "--roles", paramLabel = "ROLE", split = ",", defaultValue = "TRADER",
            description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.") final Set<SessionRole> roles,
        @Option(names = "--window", paramLabel = "N", defaultValue = "64",
            description = "Commands under way, a power of two; default ${DEFAULT-VALUE}.") final int window,
        @Mixin final AdminCommandRunner errand) {
        sessions.forEach(session -> errand.step("session " + session, new DefineSession()
            .newSession(session).participant(participant).window(window)
            .trader(roles.contains(SessionRole.TRADER)).risk(roles.contains(SessionRole.RISK))
            .marketOps(roles.contains(SessionRole.MARKET_OPS)).system(roles.contains(SessionRole.SYSTEM))));
        return errand.run();
    }

    @Command(description = "Ends a key and its connections; 'auth' is the participant's line in the configurations.")
    int revoke(
        @Parameters(index = "0", paramLabel = "PARTICIPANT") final int participant,
        @Parameters(index = "1", paramLabel = "NAME") final String name,
        @Mixin final AdminCommandRunner errand) {
        return errand.step("revoke " + name, new RevokeKey().participant(participant).name(name)).run();
    }

    @Command(description = "Ends a participant's connections. It may log on again, unless its keys are revoked.")
    int logout(@Parameters(paramLabel = "PARTICIPANT") final int participant, @Mixin final AdminCommandRunner errand) {
        return errand.step("log out " + participant, new LogOutParticipant().participant(participant)).run();
    }

    @Command(description = "Sets a participant's quota; what isn't named has no limit.")
    int limit(
        @Parameters(paramLabel = "PARTICIPANT") final int participant,
        @Option(names = "--connections", paramLabel = "N", description = "At once.") final int connections,
        @Option(names = "--messages", paramLabel = "N", description = "Commands a second.") final int messages,
        @Option(names = "--questions", paramLabel = "N", description = "A second.") final int questions,
        @Mixin final AdminCommandRunner errand) {
        return errand.step("quota of " + participant, new SetQuota()
            .participant(participant).connections(connections).messages(messages).questions(questions)).run();
    }

    @Command(description = "Has a kind of command take two persons; keys and this command take two then as well.")
    int approval(
        @Parameters(paramLabel = "COMMAND", description = "Such as AdjustBalance, or MoveLeader.") final String name,
        @Option(names = "--off", description = "One person suffices again.") final boolean off,
        @Mixin final AdminCommandRunner errand) {
        final RequireApproval command = new RequireApproval().commandTemplate(AdminCommands.template(name));
        return errand.step("approval of " + name, command.required(!off)).run();
    }
}
