package io.everbook.cli.admin;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.EverbookException;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.PeerStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code everbook upgrade commit} activates the newest logic version that this build supports.
 */
@Command(name = "upgrade",
    description = "Switch a running cluster to a newer logic version (version of the matching rules).")
public final class UpgradeCommand {
    private static final long TIMEOUT_MS = 5_000;

    /**
     * Creates the command.
     */
    public UpgradeCommand() {
    }

    @Command(description = "Activate this build's logic version. Every site must support it. This cannot be undone.")
    int commit(@Mixin final AdminCommandRunner runner) {
        final int present = runner.statuses(TIMEOUT_MS).values().stream().mapToInt(PeerStatus::logicVersion).max()
            .orElseThrow(() -> new EverbookException("no site reported its status; check the sites with 'everbook"
                + " status'"));
        for (int version = present + 1; version <= MatchingEngine.LOGIC_VERSION; version++) {
            runner.step("logic version " + version, new ChangeLogicVersion().logicVersion(version));
        }
        return runner.run();
    }
}
