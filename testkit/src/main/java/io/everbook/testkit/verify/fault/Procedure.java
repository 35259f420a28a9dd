package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A fault that consists of an operator's steps. Waiting steps are polled, so that other faults start and end meanwhile.
 * Used by the thread that runs the schedule.
 */
abstract class Procedure extends Fault {
    /** The error of a site whose peer was not ready; the operator tries again. */
    static final String SEED_REFUSED = "FATAL .*(cannot|can't) seed from .*";
    /** The grace period in which new members do not monitor each other. */
    private static final long GRACE_MS = 2_000;
    private final Deque<Step> steps = new ArrayDeque<>();
    private final List<String> complaints = new ArrayList<>();
    private long stepStartNs = System.nanoTime();
    private long barrier;

    private record Step(Supplier<String> goal, BooleanSupplier isDone) {
    }

    Procedure(final SplittableRandom random) {
        super(random, 0, 0);
    }

    @Override
    public final boolean isSudden() {
        return false;
    }

    @Override
    public final void lift(final FaultTargets targets) {
        // The steps undo their own damage.
    }

    @Override
    public final boolean isOver(final FaultTargets targets) {
        while (!steps.isEmpty() && steps.peek().isDone().getAsBoolean()) {
            steps.remove();
            stepStartNs = System.nanoTime();
        }
        return steps.isEmpty();
    }

    @Override
    public final String awaited() {
        return steps.element().goal().get();
    }

    @Override
    public final List<String> complaints() {
        return complaints;
    }

    final void require(final boolean holds, final String otherwise) {
        if (!holds && !complaints.contains(otherwise)) {
            complaints.add(otherwise);
        }
    }

    final void then(final Runnable action) {
        await("an action", () -> {
            action.run();
            return true;
        });
    }

    final void await(final String goal, final BooleanSupplier isDone) {
        steps.add(new Step(() -> goal, isDone));
    }

    final void pause(final long minMs, final long maxMs) {
        final long pauseNs = TimeUnit.MILLISECONDS.toNanos(random().nextLong(minMs, maxMs + 1));
        await("a pause to end", () -> System.nanoTime() - stepStartNs >= pauseNs);
    }

    /** Repeats a command until it reports success, or a failed attempt turns out to have taken effect. */
    final void repeat(final OperatorCommand command, final BooleanSupplier hasTakenEffect) {
        steps.add(new Step(command::toString,
            () -> command.poll() || !command.isRunning() && hasTakenEffect.getAsBoolean()));
    }

    /** Waits until the sites hold a record that no site had reported when the step began. */
    final void awaitCaughtUp(final FaultTargets targets, final List<SiteProcess> sites) {
        then(() -> barrier = targets.sites().stream().mapToLong(site -> site.state().sequence()).max().orElseThrow());
        await(names(sites) + " to catch up",
            () -> sites.stream().allMatch(site -> isCaughtUp(targets, site) && site.state().sequence() > barrier));
    }

    /** Moves the exchange to new members, of which the target is not a member yet. */
    final void move(final FaultTargets targets, final SiteProcess target, final List<SiteProcess> members) {
        then(targets.roles()::beginMigration);
        repeat(moveCommand(targets, target, members), () -> vote(members));
        awaitMigration(targets, members);
    }

    final void awaitMigration(final FaultTargets targets, final List<SiteProcess> members) {
        await(names(members) + " to vote",
            () -> vote(members) && targets.leader().filter(members::contains).isPresent());
        awaitCaughtUp(targets, members);
        then(() -> targets.roles().onMigrated(members));
        pause(GRACE_MS, GRACE_MS);
    }

    static OperatorCommand moveCommand(
        final FaultTargets targets, final SiteProcess target, final List<SiteProcess> members) {
        return new OperatorCommand(targets, target, "promote --planned --reason=verify --members=" + names(members));
    }

    static boolean vote(final List<SiteProcess> sites) {
        return sites.stream().allMatch(site -> site.state().isLeader() || hasRole(site, "FOLLOWER"));
    }

    static boolean hasRole(final SiteProcess site, final String role) {
        return site.isAlive() && site.state().role().equals(role);
    }

    final SiteProcess anyOf(final List<SiteProcess> sites) {
        return sites.get(random().nextInt(sites.size()));
    }

    private static String names(final List<SiteProcess> sites) {
        return sites.stream().map(SiteProcess::name).collect(Collectors.joining(","));
    }
}
