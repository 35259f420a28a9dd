package io.everbook.testkit.verify.fault;

import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A member is killed and restarted from an older cold copy of its directory. The copy is kept, so that a later fault
 * may restore one from an earlier generation. The site must catch up without an operator, and nothing may be lost.
 */
final class RestoredDiskFault extends Procedure {
    RestoredDiskFault(final SplittableRandom random) {
        super(random);
    }

    /** Returns the directory of a site's cold copy, which is not on the site's own disk. */
    static Path backupOf(final FaultTargets targets, final SiteProcess site) {
        return Path.of(targets.workspace().home(site.name()) + ".backup");
    }

    @Override
    public void strike(final FaultTargets targets) {
        final List<SiteProcess> members = targets.roles().members();
        final SiteProcess site =
            at(members.stream().filter(each -> Files.exists(backupOf(targets, each))).findFirst()
                .orElse(anyOf(members)));
        final Path directory = targets.workspace().site(site.name());
        final Path backup = backupOf(targets, site);
        if (random().nextInt(4) == 0 || Files.notExists(backup)) {
            restartAfterCopy(targets, site, directory, backup);
            pause(1_000, 3_000);
        }
        restartAfterCopy(targets, site, backup, directory);
    }

    private void restartAfterCopy(final FaultTargets targets, final SiteProcess site, final Path from, final Path to) {
        then(() -> {
            targets.kill(site);
            site.kill();
            Workspace.remove(to);
            SystemCommand.run("cp", "-a", "--sparse=always", from.toString(), to.toString());
            targets.disk(site).flush();
            targets.start(site);
        });
        await(site.name() + " to vote", () -> vote(List.of(site)));
        awaitCaughtUp(targets, List.of(site));
    }
}
