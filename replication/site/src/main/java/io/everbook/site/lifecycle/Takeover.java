package io.everbook.site.lifecycle;

import io.everbook.api.Epoch;
import io.everbook.engine.OutageView;
import io.everbook.protocol.DecreeKind;
import io.everbook.site.SiteMember;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Decree;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Obstacle;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.promotion.Beacons;
import io.everbook.site.promotion.ControlCommandSender;
import io.everbook.site.promotion.PromotionRight;
import io.everbook.site.replication.Beacon;
import io.everbook.site.service.SiteRecords;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteState;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps by which this site begins the next generation: a promotion when the quorum is gone, or a planned move, for
 * which the members hand over through their log.
 */
final class Takeover {
    private static final long SILENCE_S = 2;
    private static final long COPY_S = 20;
    private static final long DRAIN_S = 3;
    private static final long DISK_S = 10;
    private static final long LEADER_S = 20;

    private final AdminRequestSteps steps = new AdminRequestSteps();
    private final SiteResources ground;
    private final SiteState state;
    private final Beacons beacons;
    private final ControlCommandSender decrees;
    private final PromotionRight entitlement;
    private final AdminRequest order;
    private final long sinceNs;
    private final Generation before;
    private final Roster old;
    private final Roster next;
    private final int number;

    Takeover(
        final SiteResources ground,
        final Beacons beacons,
        final ControlCommandSender decrees,
        final PromotionRight entitlement,
        final AdminRequest order,
        final long sinceNs) {
        this.ground = ground;
        this.beacons = beacons;
        this.decrees = decrees;
        this.entitlement = entitlement;
        this.order = order;
        this.sinceNs = sinceNs;
        state = ground.state;
        before = state.standing().generation();
        old = ground.roster();
        next = Roster.of(ground.config, order.sites() == 0 ? Roster.bit(old.self()) : order.sites());
        number = Epoch.generationAfter(before.number(), old.self());
    }

    /** The right is looked at again behind what was copied: it may have been passed on there. */
    AdminRequestSteps promotion(final SiteRoleAgent duties) {
        steps.until(() -> leader() == Beacon.NONE, SILENCE_S, this::whoLeads)
            .then(() -> check(order.isForced()))
            .then(this::requireNoQuorum)
            .then(() -> duties.abstain(true))
            .await(() -> richer().isEmpty() || !ground.parts.safeguards().takesTheMost(), COPY_S, () ->
                AdminRequestSteps.require(order.isForced(),
                    "another site holds more, and " + name() + " couldn't copy it in "
                    + COPY_S + " s: " + state.notReady() + ". Try again; --force gives those records up"))
            .then(() -> AdminRequestSteps.require(leader() == Beacon.NONE, whoLeads()))
            .then(() -> check(order.isForced()))
            .then(this::begin);
        return untilLed();
    }

    /**
     * The members go on until those that take over hold what they had at the order, on their disks. Forcing holds a
     * writer up, and clients would wait for what this site lacks at the end: it gets a moment to draw level again.
     */
    AdminRequestSteps move() {
        final long drained = most();
        steps.then(() -> check(true))
            .then(() -> beacons.muster().call(Roster.bits(next.members())))
            .until(() -> state.read().sequence() >= drained && allPeers(each -> each.sequence() >= drained), DRAIN_S,
                () -> "not all of " + Roster.names(next.members()) + " are level with the members: see status")
            .until(() -> beacons.muster().told().forced() >= drained
                && allPeers(each -> each.muster().forced() >= drained), DISK_S,
                () -> "the disk of one of " + Roster.names(next.members()) + " doesn't take its journal: see doctor")
            .await(() -> state.read().sequence() >= most(), DRAIN_S, () -> { })
            .then(() -> check(true))
            .then(() -> state.standing().decrees()
                .add(Decree.of(DecreeKind.HAND_OVER, old.self(), Roster.bits(next.members()), 0, order.mandate())))
            .until(() -> state.standing().generation().number() == number, LEADER_S,
                () -> "the members haven't been seen to hand over, though they may have: see status")
            .then(() -> beacons.muster().call(0))
            .then(() -> keep(state.standing().generation(), 0));
        return untilLed();
    }

    private AdminRequestSteps untilLed() {
        return steps
            .until(() -> Epoch.generation(state.read().epoch()) == number && decrees.isLed(), LEADER_S,
                () -> "generation " + number + " has begun, and " + Roster.names(next.members())
                    + " have no leader yet: see status, and " + file())
            .then(() -> steps.tell("leader", next.name(state.leader()))
                .tell("leaderMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNs)));
    }

    private void check(final boolean needsNoRight) {
        AdminRequestSteps.require(state.standing().generation() == before && !state.standing().isEnding(),
            "another generation has begun meanwhile: see status");
        final Obstacle obstacle = entitlement.obstacle();
        AdminRequestSteps.require(obstacle == Obstacle.NONE || obstacle.yieldsToForce() && needsNoRight,
            name() + " isn't promoted: " + Obstacle.words(obstacle.ordinal())
                + (obstacle == Obstacle.OF_ANOTHER ? ", " + old.name(state.standing().heir().site()) : "")
                + (obstacle.yieldsToForce() ? ". --force does it all the same: " + Obstacle.RISK : ""));
        AdminRequestSteps.require(next.votes(old.self()), "the members must include " + name() + ", which is asked");
        for (final SiteMember member : next.peers()) {
            final Beacon beacon = answering().filter(each -> each.site() == member.id()).findFirst().orElse(null);
            AdminRequestSteps.require(beacon != null && beacon.sequence() > 0,
                member.name() + " is to be a member, and is silent, empty or superseded");
            AdminRequestSteps.require(beacon.agreement() == beacons.agreement(),
                member.name() + " is to be a member, and is configured otherwise than " + name());
        }
    }

    private void requireNoQuorum() {
        final long members = answering().filter(each -> old.votes(each.site()) && each.sequence() > 0).count()
            + (old.votes(old.self()) ? 1 : 0);
        AdminRequestSteps.require(order.isForced() || members <= old.members().size() / 2, members + " of "
            + old.members().size() + " members answer, and may elect a leader at any moment. Stop them first, or"
            + " --force: " + Obstacle.RISK);
    }

    private void begin() {
        final SiteRecords records = ground.records();
        final OutageView view = records.engine().outage();
        final Generation generation = new Generation(number, Roster.bits(next.members()), records.sequence(),
            records.chain(), false, !order.keepsTrading() && view.isInForce(), order.mandate());
        view.sessions().forEach(this::tell);
        records.force();
        keep(generation, beacons.peers().ever().filter(each -> each.isOf(before))
            .mapToLong(each -> each.sequence() - records.sequence()).reduce(0, Math::max));
        state.standing().hear(generation);
    }

    private void tell(final OutageView.SessionEnd session) {
        final long known = Math.max(
            session.lastCommand(), beacons.peers().commands().getOrDefault(session.session(), 0L));
        steps.tell("session." + session.session(), "participant " + session.participant() + " loggedOn "
            + session.isLoggedOn() + " keptCommand " + session.lastCommand() + " knownCommand " + known
            + " keptEvent " + session.lastEvent());
    }

    private void keep(final Generation generation, final long behind) {
        steps.tell("site", name()).tell("generation", number).tell("members", Roster.names(next.members()))
            .tell("received", Instant.now().minusNanos(System.nanoTime() - sinceNs))
            .tell("person", order.mandate().person())
            .tell("reason", order.mandate().reason()).tell("planned", generation.isPlanned())
            .tell("forced", order.isForced()).tell("outage", generation.isOutage())
            .tell("lastSequence", generation.sequence()).tell("behind", behind).tell("file", file());
        SyncedFile.write(file(), steps.report());
    }

    private Path file() {
        return ground.config.directory().resolve("promotion-" + number + ".txt");
    }

    private long most() {
        return answering().mapToLong(Beacon::sequence).max().orElse(0);
    }

    private Optional<Beacon> richer() {
        return answering().filter(each -> each.sequence() > ground.records().sequence()).findAny();
    }

    /** Of those that are to be members. */
    private boolean allPeers(final Predicate<Beacon> test) {
        return next.peers().stream()
            .allMatch(site -> answering().filter(each -> each.site() == site.id()).anyMatch(test));
    }

    private Stream<Beacon> answering() {
        return beacons.peers().answering(System.nanoTime()).filter(each -> each.isOf(before));
    }

    private int leader() {
        return decrees.leader(System.nanoTime());
    }

    private String whoLeads() {
        return old.name(leader()) + " leads, so the quorum isn't gone: nothing was done. --planned moves a running"
            + " exchange";
    }

    private String name() {
        return ground.config.name();
    }
}
