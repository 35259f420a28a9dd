package io.everbook.testkit.verify.fault;

import io.aeron.cluster.ElectionState;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.Link;
import io.everbook.testkit.fault.network.LinkFault;
import io.everbook.testkit.process.SiteProcess;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Cuts the winner of an election off from all but one of four other members, while three members reach each other. */
public final class OneFollowerFault extends Fault {
    private final Variant variant;
    private final List<String> complaints = new ArrayList<>();
    private ActiveLinkFault cut;
    private long sequenceAtLift;

    /** The shapes of the partition. */
    public enum Variant {
        /** The winner and its follower are cut off from the three. */
        SPLIT,
        /** The former leader stays isolated, so the winner's follower is one of the three. */
        SHARED_FOLLOWER,
        /** As with a shared follower, but the other two still receive the winner's packets. */
        DEAF_WINNER,
        /** As with a shared follower, and the winner has records that the other two lack. */
        LONGER_LOG
    }

    /**
     * Prepares the fault.
     *
     * @param random chooses the members.
     * @param variant the shape of the partition.
     */
    public OneFollowerFault(final SplittableRandom random, final Variant variant) {
        super(random, 4_000, 4_000);
        this.variant = variant;
    }

    static Fault of(final SplittableRandom random) {
        return new OneFollowerFault(random, Variant.SHARED_FOLLOWER);
    }

    @Override
    public String detail() {
        return " (" + variant + ")";
    }

    @Override
    public boolean isSudden() {
        return false;
    }

    @Override
    public void strike(final FaultTargets targets) {
        final SiteProcess leader = targets.leaderNow();
        final List<SiteProcess> others = new ArrayList<>(targets.roles().members());
        others.remove(leader);
        Collections.rotate(others, random().nextInt(others.size()));
        if (variant != Variant.LONGER_LOG) {
            HeldElection.run(
                targets, leader, ElectionState.LEADER_REPLAY, winner -> cut(targets, leader, winner, others));
            return;
        }
        // The last two fall behind, so one of the first two wins, and the other follows it.
        final List<Runnable> repairs =
            others.subList(2, others.size()).stream().map(site -> Traffic.LOG.inbound().impose(targets, site)).toList();
        targets.clients().amid(1, () -> { });
        HeldElection.run(
            targets, leader, ElectionState.LEADER_LOG_REPLICATION, winner -> cut(targets, leader, winner, others));
        repairs.forEach(Runnable::run);
        if (others.indexOf(victim()) >= 2) {
            complaints.add(victim().name() + " won, although it had received nothing since before the election");
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        cut.close();
        sequenceAtLift = highestSequence(targets);
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        return haveAllPassed(targets, sequenceAtLift);
    }

    @Override
    public List<String> complaints() {
        return complaints;
    }

    private void cut(
        final FaultTargets targets, final SiteProcess formerLeader, final SiteProcess winner,
        final List<SiteProcess> others) {
        victim(winner);
        final List<String> rest =
            new ArrayList<>(others.stream().filter(site -> site != winner).map(SiteProcess::name).toList());
        final String follower = rest.remove(0);
        final List<Link> links = new ArrayList<>();
        if (variant == Variant.SPLIT) {
            rest.add(formerLeader.name());
            links.addAll(Link.between(List.of(follower), rest));
        } else {
            links.addAll(Link.between(List.of(formerLeader.name()), targets.othersOf(formerLeader)));
        }
        links.addAll(variant == Variant.DEAF_WINNER ? rest.stream().map(from -> new Link(from, winner.name())).toList()
            : Link.between(List.of(winner.name()), rest));
        cut = targets.links().impose(LinkFault.cutOff(), links);
    }
}
