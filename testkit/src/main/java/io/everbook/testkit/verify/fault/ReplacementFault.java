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
    public void strike(final FaultTargets rig) {
        final SiteProcess standby = rig.roles().standby();
        final SiteProcess leaving = at(anyOf(rig.roles().members()));
        final List<SiteProcess> members = rig.roles().allBut(leaving);
        final OperatorCommand replace =
            new OperatorCommand(rig, standby, "replace --site=" + leaving.name() + " --with=" + standby.name());
        awaitCaughtUp(rig, rig.sites());
        if (random().nextBoolean()) {
            then(() -> rig.kill(leaving));
        }
        then(rig.roles()::beginHandOver);
        repeat(replace, () -> replace.report().toString().contains("there is no site " + leaving.name()));
        awaitHandOver(rig, members);
        then(() -> startAsNew(rig, leaving, members));
        repeat(new OperatorCommand(rig, standby, "replace --standby --with=" + address(rig, leaving)), () -> false);
        awaitCaughtUp(rig, rig.sites());
    }

    private static void startAsNew(final FaultTargets rig, final SiteProcess site, final List<SiteProcess> members) {
        rig.wipe(site);
        Workspace.remove(RestoredDiskFault.backupOf(rig, site));
        rig.edit(site, file -> file.putAll(Map.of("site.role", "STANDBY", "cluster.standbys", address(rig, site),
            "cluster.members", members.stream().map(each -> address(rig, each)).collect(Collectors.joining(";")))));
        rig.start(site);
    }

    private static String address(final FaultTargets rig, final SiteProcess site) {
        return site.name() + "=" + site.member() + "@"
            + SiteConfig.load(rig.workspace().configuration(site.name())).self().ingress();
    }
}
