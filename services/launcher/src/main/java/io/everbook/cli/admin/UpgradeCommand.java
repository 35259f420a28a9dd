package io.everbook.cli.admin;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.EverbookException;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.PeerStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.Collection;

/** {@code everbook upgrade commit} activates the newest logic version that this build supports. */
@Command(name = "upgrade",
    description = "Switch a running cluster to a newer logic version (version of the matching rules).")
public final class UpgradeCommand {
    private static final long TIMEOUT_MS = 5_000;

    public UpgradeCommand() {
    }

    @Command(description = "Activate this build's logic version. Every site must support it. This cannot be undone.")
    int commit(@Mixin final AdminCommandRunner runner) {
        final Collection<PeerStatus> sites = runner.statuses(TIMEOUT_MS).values();
        final int present = sites.stream().mapToInt(PeerStatus::logicVersion).max()
            .orElseThrow(() -> new EverbookException("no site reported its status; check the sites with 'everbook"
                + " status'"));
        if (present < MatchingEngine.LOGIC_VERSION) {
            sites.stream().filter(site -> site.standby() != null).forEach(UpgradeCommand::requireUpgraded);
        }
        for (int version = present + 1; version <= MatchingEngine.LOGIC_VERSION; version++) {
            runner.step("logic version " + version, new ChangeLogicVersion().logicVersion(version));
        }
        return runner.run();
    }

    /** The engine checks only the members. A standby would halt, and withdrawals would wait for it. */
    private static void requireUpgraded(final PeerStatus standby) {
        if (standby.maxLogicVersion() < MatchingEngine.LOGIC_VERSION) {
            throw new EverbookException("the standby " + standby.name() + " supports only logic version "
                + standby.maxLogicVersion() + ", and would halt at version " + MatchingEngine.LOGIC_VERSION
                + "; upgrade it, and wait until it is ready");
        }
    }
}
