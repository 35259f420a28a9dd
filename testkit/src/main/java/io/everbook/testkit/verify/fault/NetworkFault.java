package io.everbook.testkit.verify.fault;

import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.Link;
import io.everbook.testkit.fault.network.LinkFault;
import io.everbook.testkit.fault.network.LinkFaults;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.client.ClientHost;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A fault of the network links between sites, or between the clients and a site. */
final class NetworkFault extends Fault {
    /** Matches the errors that a site may log when its kernel refuses to send. */
    static final String REFUSED =
        "ERROR .*channel error - (No route to host|Network is unreachable|Operation not permitted|Invalid argument).*";

    private static final long FLAP_NS = TimeUnit.MILLISECONDS.toNanos(350);
    private static final long MIN_MS = 1_200;
    private static final long MAX_MS = 3_500;
    private static final int MEGABIT_BYTES = 125_000;
    private static final int QUEUE_BYTES = 64 * 1024;
    private final Cut cut;
    private final boolean flaps;
    private ActiveLinkFault inForce;
    private boolean up;

    /** Makes the fault. */
    @FunctionalInterface
    private interface Cut {
        ActiveLinkFault make(NetworkFault fault, FaultTargets targets);
    }

    /** Makes a fault between two sites. */
    @FunctionalInterface
    private interface Severance {
        ActiveLinkFault make(LinkFaults links, String leader, String follower);
    }

    private NetworkFault(final SplittableRandom random, final boolean flaps, final Cut cut) {
        super(random, MIN_MS, MAX_MS);
        this.cut = cut;
        this.flaps = flaps;
    }

    /** Cut off from the other sites alone: its clients still reach it. */
    static Fault isolateLeaderFromSites(final SplittableRandom random) {
        return new NetworkFault(random, false, (fault, targets) -> {
            final SiteProcess leader = fault.victim(targets.leaderNow());
            return targets.links().partition(List.of(leader.name()), targets.othersOf(leader));
        });
    }

    static Fault isolateLeader(final SplittableRandom random) {
        return new NetworkFault(random, false,
            (fault, targets) -> targets.links().isolate(fault.victim(targets.leaderNow()).name()));
    }

    static Fault isolateFollower(final SplittableRandom random) {
        return new NetworkFault(random, false,
            (fault, targets) -> targets.links().isolate(fault.victim(targets.followerNow(fault.random())).name()));
    }

    static Fault isolateStandby(final SplittableRandom random) {
        return new NetworkFault(random, false,
            (fault, targets) -> targets.links().isolate(fault.at(targets.roles().standby()).name()));
    }

    static Fault unplugLeader(final SplittableRandom random) {
        return new NetworkFault(random, false,
            (fault, targets) -> targets.links().unplug(fault.victim(targets.leaderNow()).name()));
    }

    static Fault oneWay(final SplittableRandom random) {
        return ofPair(random, (links, leader, follower) ->
            random.nextBoolean() ? links.cut(leader, follower) : links.cut(follower, leader));
    }

    /** The leader and a follower cannot reach each other, but the other follower reaches both. */
    static Fault bridge(final SplittableRandom random) {
        return ofPair(random, (links, leader, follower) -> links.partition(List.of(leader), List.of(follower)));
    }

    static Fault loseRoute(final SplittableRandom random) {
        return ofPair(random, (links, leader, follower) -> links.sends().loseRoute(leader, follower));
    }

    static Fault cutTunnel(final SplittableRandom random) {
        return ofPair(random, (links, leader, follower) -> links.tunnels().cut(leader, follower));
    }

    /** Nothing is left to lift: the new key stays. */
    static Fault changeKey(final SplittableRandom random) {
        return new NetworkFault(random, false, (fault, targets) -> {
            targets.links().tunnels().changeKey(fault.victim(targets.leaderNow()).name());
            return targets.links().impose(LinkFault.NONE, List.of());
        });
    }

    static Fault refuseSends(final SplittableRandom random) {
        return ofPair(random, (links, leader, follower) -> links.sends().refuse(leader, follower));
    }

    static Fault loseInterface(final SplittableRandom random) {
        return new NetworkFault(random, false, (fault, targets) -> targets.links().sends().loseInterface(
            fault.victim(random.nextBoolean() ? targets.leaderNow() : targets.followerNow(random)).name()));
    }

    /** Limits one site's inbound bandwidth from the other sites to 1 Mbit/s. */
    static Fault oneMegabit(final SplittableRandom random) {
        return new NetworkFault(random, false, (fault, targets) -> {
            final SiteProcess site = fault.victim(targets.followerNow(random));
            return targets.links().impose(LinkFault.narrow(MEGABIT_BYTES, QUEUE_BYTES),
                targets.othersOf(site).stream().map(other -> new Link(other, site.name())).toList());
        });
    }

    static Fault flapping(final SplittableRandom random) {
        return new NetworkFault(random, true, (fault, targets) -> {
            final SiteProcess site = fault.victim() == null ? fault.victim(targets.leaderNow()) : fault.victim();
            return targets.links().isolate(site.name());
        });
    }

    static Fault delay(final SplittableRandom random) {
        final Duration delay = Duration.ofMillis(random.nextLong(2, 40));
        return ofSites(random, LinkFault.delayed(delay, delay.dividedBy(2)));
    }

    static Fault loss(final SplittableRandom random) {
        return ofSites(random, LinkFault.lossy(random.nextInt(5_000, 60_000)));
    }

    static Fault duplication(final SplittableRandom random) {
        return ofSites(random, LinkFault.duplicating(random.nextInt(50_000, 400_000)));
    }

    static Fault reordering(final SplittableRandom random) {
        return ofSites(random, LinkFault.reordering(random.nextInt(20_000, 200_000), Duration.ofMillis(3)));
    }

    static Fault narrow(final SplittableRandom random) {
        return ofSites(random, LinkFault.narrow(random.nextLong(400_000, 1_500_000), QUEUE_BYTES));
    }

    static Fault lateLeader(final SplittableRandom random) {
        return ofLeader(random, LinkFault.delayed(Duration.ofMillis(200), Duration.ofMillis(50)));
    }

    static Fault lossyLeader(final SplittableRandom random) {
        return ofLeader(random, LinkFault.lossy(50_000));
    }

    static Fault clientsFromSite(final SplittableRandom random) {
        return clientsFrom(random, targets -> targets.sites().get(random.nextInt(targets.sites().size())));
    }

    static Fault clientsFromLeader(final SplittableRandom random) {
        return clientsFrom(random, FaultTargets::leaderNow);
    }

    private static Fault clientsFrom(final SplittableRandom random, final Function<FaultTargets, SiteProcess> choice) {
        return new NetworkFault(random, false, (fault, targets) ->
            targets.links().partition(List.of(ClientHost.NAME), List.of(fault.at(choice.apply(targets)).name())));
    }

    @Override
    public void strike(final FaultTargets targets) {
        inForce = cut.make(this, targets);
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (flaps && up != (lastNs / FLAP_NS % 2 != 0)) {
            up = !up;
            if (up) {
                inForce.close();
            } else {
                inForce = cut.make(this, targets);
            }
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        inForce.close();
    }

    /** Creates a fault between the leader and a follower. The follower counts as the target. */
    private static Fault ofPair(final SplittableRandom random, final Severance severance) {
        return new NetworkFault(random, false, (fault, targets) -> severance.make(
            targets.links(), targets.leaderNow().name(), fault.victim(targets.followerNow(random)).name()));
    }

    private static Fault ofLeader(final SplittableRandom random, final LinkFault what) {
        return new NetworkFault(random, false, (fault, targets) -> {
            final SiteProcess leader = fault.victim(targets.leaderNow());
            return targets.links().impose(what, Link.between(List.of(leader.name()), targets.othersOf(leader)));
        });
    }

    private static Fault ofSites(final SplittableRandom random, final LinkFault what) {
        return new NetworkFault(random, false, (fault, targets) -> {
            final SiteProcess site = fault.at(targets.sites().get(random.nextInt(targets.sites().size())));
            return targets.links().impose(what, Link.between(List.of(site.name()), targets.othersOf(site)));
        });
    }
}
