package io.everbook.cli.admin;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.EverbookException;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.PeerStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code everbook upgrade commit}: switches the engine's rules to the newest that this build knows.
 */
@Command(name = "upgrade", description = "Switches running sites to newer rules.")
public final class UpgradeCommand {
    private static final long TIMEOUT_MS = 5_000;

    /**
     * Creates the command.
     */
    public UpgradeCommand() {
    }

    @Command(description = "Switches to this build's logic version, once every site knows it. There is no way back.")
    int commit(@Mixin final AdminCommandRunner errand) {
        final int present = errand.statuses(TIMEOUT_MS).values().stream().mapToInt(PeerStatus::logicVersion).max()
            .orElseThrow(() -> new EverbookException("no site tells its status"));
        for (int version = present + 1; version <= MatchingEngine.LOGIC_VERSION; version++) {
            errand.step("logic version " + version, new ChangeLogicVersion().logicVersion(version));
        }
        return errand.run();
    }
}
