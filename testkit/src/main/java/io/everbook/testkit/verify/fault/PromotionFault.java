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
    public void strike(final FaultTargets targets) {
        final SiteProcess standby = targets.roles().standby();
        final List<SiteProcess> old = targets.roles().members();
        final SiteProcess leader = at(targets.leaderNow());
        final List<SiteProcess> lost = random().nextInt(3) == 0 ? old : List.of(leader, targets.followerNow(random()));
        await("the clients to be logged on", targets.clients()::prepareForLoss);
        pause(200, 200);
        awaitCaughtUp(targets, targets.sites());
        loseQuorum(targets, lost);
        promote(targets, standby);
        bringBack(targets, lost, standby);
        final List<SiteProcess> members = targets.roles().allBut(anyOf(targets.sites()));
        move(targets, members.stream().filter(old::contains).findFirst().orElseThrow(), members);
        awaitCaughtUp(targets, targets.sites());
    }

    private void loseQuorum(final FaultTargets targets, final List<SiteProcess> lost) {
        final List<SiteProcess> survivors = targets.sites().stream().filter(site -> !lost.contains(site)).toList();
        final List<SiteProcess> cutOff = random().nextInt(4) == 0 ? List.of() : survivors;
        then(() -> cut = targets.links().partition(
            lost.stream().map(SiteProcess::name).toList(), cutOff.stream().map(SiteProcess::name).toList()));
        pause(100, 600);
        then(() -> {
            targets.clients().amid(BURST, () -> lost.forEach(targets::kill));
            lost.forEach(SiteProcess::kill);
            killedNs = System.nanoTime();
            cut.close();
        });
        pause(1_000, 3_000);
        then(() -> survivingSequence = survivors.stream().mapToLong(site -> site.state().sequence()).max().orElse(0));
    }

    private void promote(final FaultTargets targets, final SiteProcess standby) {
        final OperatorCommand promote = new OperatorCommand(targets, standby, "promote --reason=verify");
        repeat(promote, () -> false);
        then(() -> {
            targets.roles().promoted(standby, promote.report());
            final long kept = promote.report().get("lastSequence").getAsLong();
            require(kept >= survivingSequence,
                "the promotion kept sequence " + kept + ", but a surviving site held " + survivingSequence);
        });
        await("the promoted site to serve every session", () -> targets.clients().crossedNs().getMin() > killedNs);
        then(() -> targets.clients().administer(new Reopen().step(InstrumentState.CONTINUOUS, 0)));
        then(targets.clients()::resumeAfterLoss);
    }

    /** A site that still has its disk starts on it first, and must discover the promotion by itself. */
    private void bringBack(final FaultTargets targets, final List<SiteProcess> lost, final SiteProcess promoted) {
        for (final SiteProcess site : lost) {
            then(random().nextInt(3) == 0 ? () -> targets.wipe(site) : () -> targets.start(site));
        }
        final List<SiteProcess> old = targets.roles().members();
        await("the old members to follow as standbys", () -> {
            old.forEach(site -> seedIfNeeded(targets, site, promoted));
            return old.stream().allMatch(site -> hasRole(site, "STANDBY") && isCaughtUp(targets, site));
        });
        then(() -> old.forEach(site -> {
            targets.mustRun(site);
            removeEvidence(targets, site);
        }));
    }

    private void seedIfNeeded(final FaultTargets targets, final SiteProcess site, final SiteProcess promoted) {
        require(!site.state().isLeader(), site.name() + " leads although " + promoted.name() + " was promoted");
        if (!site.isAlive() || hasRole(site, "SUPERSEDED")) {
            targets.mayEnd(site);
            site.kill();
            site.startFrom(promoted.name());
        }
    }

    /** Each promotion leaves a whole journal as evidence, which would fill the disk in a long run. */
    private static void removeEvidence(final FaultTargets targets, final SiteProcess site) {
        final Path directory = targets.workspace().site(site.name());
        try (DirectoryStream<Path> evidence = Files.newDirectoryStream(directory, "evidence-*")) {
            evidence.forEach(Workspace::remove);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
    }
}
