package io.everbook.testkit.verify.fault;

import io.everbook.api.Reopen;
import io.everbook.protocol.InstrumentState;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Two or all three members are lost, and the operator follows the runbook: promote the standby, reopen, bring the old
 * members back, and move to three members. Usually the lost members were cut off from the other sites just before, so
 * that acknowledged commands are lost and the clients must be notified.
 */
final class PromotionFault extends Procedure {
    private static final int BURST = 8;
    private ActiveLinkFault cut;
    private long survivingSequence;
    private long killedNs;

    PromotionFault(final SplittableRandom random) {
        super(random);
    }

    @Override
    public void strike(final FaultTargets rig) {
        final SiteProcess standby = rig.roles().standby();
        final List<SiteProcess> old = rig.roles().members();
        final SiteProcess leader = at(rig.leaderNow());
        final List<SiteProcess> lost = random().nextInt(3) == 0 ? old : List.of(leader, rig.followerNow(random()));
        await("the clients to be logged on", rig.clients()::prepareForLoss);
        pause(200, 200);
        awaitCaughtUp(rig, rig.sites());
        loseQuorum(rig, lost);
        promote(rig, standby);
        bringBack(rig, lost, standby);
        final List<SiteProcess> members = rig.roles().allBut(anyOf(rig.sites()));
        move(rig, members.stream().filter(old::contains).findFirst().orElseThrow(), members);
        awaitCaughtUp(rig, rig.sites());
    }

    private void loseQuorum(final FaultTargets rig, final List<SiteProcess> lost) {
        final List<SiteProcess> survivors = rig.sites().stream().filter(site -> !lost.contains(site)).toList();
        final List<SiteProcess> cutOff = random().nextInt(4) == 0 ? List.of() : survivors;
        then(() -> cut = rig.links().partition(
            lost.stream().map(SiteProcess::name).toList(), cutOff.stream().map(SiteProcess::name).toList()));
        pause(100, 600);
        then(() -> {
            rig.clients().amid(BURST, () -> lost.forEach(rig::kill));
            lost.forEach(SiteProcess::kill);
            killedNs = System.nanoTime();
            cut.close();
        });
        pause(1_000, 3_000);
        then(() -> survivingSequence = survivors.stream().mapToLong(site -> site.state().sequence()).max().orElse(0));
    }

    private void promote(final FaultTargets rig, final SiteProcess standby) {
        final OperatorCommand promote = new OperatorCommand(rig, standby, "promote --reason=verify");
        repeat(promote, () -> false);
        then(() -> {
            rig.roles().promoted(standby, promote.report());
            final long kept = promote.report().get("lastSequence").getAsLong();
            require(kept >= survivingSequence,
                "the promotion kept sequence " + kept + ", but a surviving site held " + survivingSequence);
        });
        await("the promoted site to serve every session", () -> rig.clients().crossedNs().getMin() > killedNs);
        then(() -> rig.clients().administer(new Reopen().step(InstrumentState.CONTINUOUS, 0)));
        then(rig.clients()::resumeAfterLoss);
    }

    /** A site that still has its disk starts on it first, and must discover the promotion by itself. */
    private void bringBack(final FaultTargets rig, final List<SiteProcess> lost, final SiteProcess promoted) {
        for (final SiteProcess site : lost) {
            then(random().nextInt(3) == 0 ? () -> rig.wipe(site) : () -> rig.start(site));
        }
        final List<SiteProcess> old = rig.roles().members();
        await("the old members to follow as standbys", () -> {
            old.forEach(site -> seedIfNeeded(rig, site, promoted));
            return old.stream().allMatch(site -> hasRole(site, "STANDBY") && isCaughtUp(rig, site));
        });
        then(() -> old.forEach(site -> {
            rig.mustRun(site);
            removeEvidence(rig, site);
        }));
    }

    private void seedIfNeeded(final FaultTargets rig, final SiteProcess site, final SiteProcess promoted) {
        require(!site.state().isLeader(), site.name() + " leads although " + promoted.name() + " was promoted");
        if (!site.isAlive() || hasRole(site, "SUPERSEDED")) {
            rig.mayEnd(site);
            site.kill();
            site.startFrom(promoted.name());
        }
    }

    /** Each promotion leaves a whole journal as evidence, which would fill the disk in a long run. */
    private static void removeEvidence(final FaultTargets rig, final SiteProcess site) {
        final Path directory = rig.workspace().site(site.name());
        try (DirectoryStream<Path> evidence = Files.newDirectoryStream(directory, "evidence-*")) {
            evidence.forEach(Workspace::remove);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
    }
}
