package io.everbook.testkit.verify.fault;

import io.everbook.site.SiteConfig;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The standby replaces a member, which may be dead, by {@code everbook replace}. The machine of the removed site is
 * then wiped and added as the new standby. Nothing may be lost.
 */
final class ReplacementFault extends Procedure {
    ReplacementFault(final SplittableRandom random) {
        super(random);
    }

    @Override
    public void strike(final FaultTargets targets) {
        final SiteProcess standby = targets.roles().standby();
        final SiteProcess leaving = at(anyOf(targets.roles().members()));
        final List<SiteProcess> members = targets.roles().allBut(leaving);
        final OperatorCommand replace =
            new OperatorCommand(targets, standby, "replace --site=" + leaving.name() + " --with=" + standby.name());
        awaitCaughtUp(targets, targets.sites());
        if (random().nextBoolean()) {
            then(() -> targets.kill(leaving));
        }
        then(targets.roles()::beginMigration);
        repeat(replace, () -> replace.report().toString().contains("there is no site " + leaving.name()));
        awaitMigration(targets, members);
        then(() -> startAsNew(targets, leaving, members));
        repeat(new OperatorCommand(targets, standby, "replace --standby --with=" + address(targets, leaving)),
            () -> false);
        awaitCaughtUp(targets, targets.sites());
    }

    private static void startAsNew(
        final FaultTargets targets, final SiteProcess site, final List<SiteProcess> members) {
        targets.wipe(site);
        Workspace.remove(RestoredDiskFault.backupOf(targets, site));
        targets.edit(site, file -> file.putAll(Map.of(
            "site.role", "STANDBY", "cluster.standbys", address(targets, site),
            "cluster.members", members.stream().map(each -> address(targets, each)).collect(Collectors.joining(";")))));
        targets.start(site);
    }

    private static String address(final FaultTargets targets, final SiteProcess site) {
        return site.name() + "=" + site.member() + "@"
            + SiteConfig.load(targets.workspace().configuration(site.name())).self().ingress();
    }
}
