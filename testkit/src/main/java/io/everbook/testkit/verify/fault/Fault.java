package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * The base class of faults. A fault is injected, stays active for a time and is then removed. It is complete when its
 * target has recovered. Used only by the thread that runs the fault schedule.
 */
public abstract class Fault {
    private final SplittableRandom random;
    private final long holdNs;
    private String place = "clients";
    private SiteProcess victim;
    private long answeredAtLift;

    /**
     * Creates the fault.
     *
     * @param random a dedicated source of randomness.
     * @param minHoldMs how long it lasts at least.
     * @param maxHoldMs how long it lasts at most.
     */
    Fault(final SplittableRandom random, final long minHoldMs, final long maxHoldMs) {
        this.random = random;
        this.holdNs = TimeUnit.MILLISECONDS.toNanos(random.nextLong(minHoldMs, maxHoldMs + 1));
    }

    /** {@return how long the fault should stay active, in nanoseconds} */
    public final long holdNs() {
        return holdNs;
    }

    /** {@return the name of the affected site, or a description if the fault does not target a site} */
    public final String target() {
        return place;
    }

    /** {@return the text that follows the kind in progress messages} */
    public String detail() {
        return "";
    }

    /** {@return whether the injection is fast enough to run on the client thread, directly after commands were sent} */
    public boolean isSudden() {
        return true;
    }

    /** Injects the fault. */
    public abstract void strike(FaultTargets targets);

    /**
     * Called repeatedly while the fault is active.
     *
     * @param lastNs how long it has lasted.
     */
    public void tick(final FaultTargets targets, final long lastNs) {
    }

    /** {@return whether the fault has had its intended effect; until then its end is postponed for a limited time} */
    public boolean isRipe() {
        return true;
    }

    /** Removes the fault. */
    public abstract void lift(FaultTargets targets);

    /** {@return whether the target has recovered} */
    public boolean isOver(final FaultTargets targets) {
        return victim == null ? targets.clients().answered() > answeredAtLift : isCaughtUp(targets, victim);
    }

    /** Removes the fault and records the time for {@link #isOver}. */
    public final void end(final FaultTargets targets) {
        lift(targets);
        answeredAtLift = targets.clients().answered();
    }

    /** {@return descriptions of the violations that the fault's own checks have found} */
    public List<String> complaints() {
        return List.of();
    }

    /** {@return what the fault is waiting for, for the message if it never ends} */
    public String awaited() {
        return "recovery";
    }

    /** Marks a fault that harms no site. */
    final void atNoSite() {
        place = "exchange";
    }

    final SplittableRandom random() {
        return random;
    }

    final SiteProcess victim() {
        return victim;
    }

    final SiteProcess victim(final SiteProcess site) {
        victim = site;
        return at(site);
    }

    /** Targets only a site's links, so that recovery does not wait for the site. */
    final SiteProcess at(final SiteProcess site) {
        place = site.name();
        return site;
    }

    /** Kills a follower and waits for it to exit. */
    final void stopFollower(final FaultTargets targets) {
        victim(targets.followerNow(random()));
        targets.kill(victim());
        victim.kill();
    }

    /** Returns whether a site is ready and has caught up with the leader, and the cluster is responding. */
    final boolean isCaughtUp(final FaultTargets targets, final SiteProcess site) {
        if (!site.isAlive() || !site.state().caughtUp() || targets.clients().answered() <= answeredAtLift) {
            return false;
        }
        return targets.leader().filter(leader -> site.state().sequence() + NEAR >= leader.state().sequence())
            .isPresent();
    }

    static long highestSequence(final FaultTargets targets) {
        return targets.sites().stream().mapToLong(site -> site.state().sequence()).max().orElseThrow();
    }

    /** Returns whether every member has caught up, and is well beyond a sequence. */
    final boolean haveAllPassed(final FaultTargets targets, final long sequence) {
        return targets.roles().members().stream()
            .allMatch(site -> isCaughtUp(targets, site) && site.state().sequence() > sequence + NEAR / 2);
    }

    /** The number of records by which a follower may lag, because sites are queried at different moments. */
    private static final long NEAR = 256;
}
