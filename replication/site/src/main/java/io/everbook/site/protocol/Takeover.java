package io.everbook.site.protocol;

import io.everbook.api.Epoch;
import io.everbook.client.history.Lineage;
import io.everbook.engine.OutageView;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.PromotionBlocker;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import static io.everbook.site.protocol.Procedure.require;

/**
 * The procedures by which this site begins a generation. In a planned migration the members hand over in their log.
 * A promotion, a recovery and the resolution of a fork all continue from the longest journal that can be reached.
 */
final class Takeover {
    private static final long SILENCE_S = 2;
    private static final long STOP_S = 60;
    private static final long COPY_S = 20;
    private static final long DRAIN_S = 3;
    private static final long DISK_S = 10;
    private static final long LEADER_S = 20;

    private final SiteProtocol site;
    private final SiteView view;
    private final AdminRequest request;
    private final long sinceNs;
    private final Procedure steps;
    private final int before;
    private List<Integer> members;
    private int number;

    Takeover(final SiteProtocol site, final AdminRequest request, final long sinceNs) {
        this.site = site;
        this.request = request;
        this.sinceNs = sinceNs;
        view = site.view;
        steps = new Procedure(view);
        before = view.history().number();
        members = request.sites() == 0 ? List.of(view.self) : SiteIds.of(request.sites());
        number = Epoch.generationAfter(before, view.self);
    }

    /** The checks are repeated after copying: members may have returned, or a record may have moved the right. */
    Procedure promotion() {
        if (request.isForced() && site.histories.isForked() && view.anyLeader != Beacon.NONE) {
            return resolutionWhileServing();
        }
        steps.until(() -> view.anyLeader == Beacon.NONE, SILENCE_S, this::whoLeads).then(this::checkPromotion);
        if (site.promise() != 0 || !allNewMembers(peer -> peer.recovery().trust() == Trust.INTACT)) {
            stopMembers(() -> true);
        }
        copy(request.isForced()).then(this::checkPromotion).then(() -> begin(!request.keepsTrading()));
        return untilLed();
    }

    /** The members may have lost acknowledged commands, and the operator has accepted that. */
    Procedure recovery() {
        final List<Integer> present = view.current.stream().map(Beacon::site).toList();
        members = view.members;
        stopMembers(() -> true);
        return copy(false)
            .then(() -> checkSelf(true))
            .then(() -> require(present.stream().allMatch(id -> view.shows(id, this::hasStopped))
                && site.mayFinishRecovery(), "the state or the set of responding sites has changed"))
            .then(() -> begin(view.settings.haltsOnColdStart()));
    }

    /**
     * The members keep trading until the sites have synced what existed at the request, so that clients wait only for a
     * short sync at the hand-over. A sync slows a writer down, so this site then gets a moment to catch up.
     */
    Procedure move() {
        final long drained = view.highestSequence();
        final BooleanSupplier areReady = () -> view.end.sequence() >= drained && site.trust.trust() == Trust.INTACT
            && allNewMembers(peer -> peer.sequence() >= drained && peer.recovery().trust() == Trust.INTACT);
        final String notReady = "not all of " + view.names(members)
            + " have caught up with the members and recovered any data that they lost: see 'everbook status'";
        steps.then(() -> check(true))
            .then(() -> steps.called = SiteIds.bits(members) | SiteIds.bits(view.members))
            .until(areReady, DRAIN_S, () -> notReady)
            .until(() -> view.ports.journal().synced() >= drained && site.syncs.isReportedByMajority(drained)
                && allNewMembers(peer -> peer.position().synced() >= drained), DISK_S,
                () -> "the old or new members did not sync their journals in " + DISK_S + " s: run 'everbook doctor'")
            .await(() -> view.end.sequence() >= view.highestSequence(), DRAIN_S, () -> { })
            .then(() -> check(true))
            .then(() -> require(areReady.getAsBoolean(), notReady))
            .then(() -> view.decree(DecreeKind.HAND_OVER, view.self, SiteIds.bits(members), request.mandate(), false))
            .until(() -> view.history().number() != before, LEADER_S,
                () -> "the planned migration was not confirmed, but may have taken place: see 'everbook status'")
            .then(() -> require(view.history().number() == number && view.members.equals(members), overtaken()))
            .then(() -> steps.called = 0)
            .then(() -> writeReport(view.history().generation(), 0));
        return untilLed();
    }

    /** Nothing is lost, because every member has stopped and the leader's journal has all that it acknowledged. */
    private Procedure resolutionWhileServing() {
        final int leader = view.anyLeader;
        members = request.sites() == 0 ? view.members : members;
        final BooleanSupplier isFenced = () -> (leader == view.self || view.shows(leader, this::hasStopped))
            && view.isMajority(view.countMembers(this::hasStopped) + (view.isMember(view.self) ? 1 : 0));
        steps.then(() -> check(true));
        stopMembers(isFenced);
        copy(false).then(() -> check(true))
            .then(() -> require(isFenced.getAsBoolean(), "a member has stopped responding: run the command again"))
            .then(() -> begin(false));
        return untilLed();
    }

    private void stopMembers(final BooleanSupplier isEnough) {
        steps.then(() -> steps.proposal = promotionTime())
            .until(() -> {
                require(view.history().number() == before && site.promise() <= steps.proposal, overtaken());
                return view.current.stream().allMatch(this::hasStopped);
            }, STOP_S, () -> "not every site has stopped voting; one of them may run an older build")
            .then(() -> require(isEnough.getAsBoolean(), "the leader or a majority of the members does not respond"));
    }

    private boolean hasStopped(final Beacon peer) {
        return peer.recovery().promise() == steps.proposal
            || !view.isMember(peer.site()) && !members.contains(peer.site());
    }

    private Procedure copy(final boolean mayGiveUp) {
        return steps.then(() -> {
            steps.abstains = true;
            site.settle();
        }).thenNextPoll().await(() -> hasLongestJournal() || view.history().number() != before, COPY_S,
            () -> require(mayGiveUp, "another site holds more records, and " + view.name(view.self)
                + " could not copy them in " + COPY_S + " s: see 'everbook status'. Try again, or use promote --force"
                + " to discard those records"));
    }

    private boolean hasLongestJournal() {
        return view.highestSequence() <= view.end.sequence();
    }

    private Procedure untilLed() {
        return steps
            .until(() -> view.end.generation() == number && view.ownLeader != Beacon.NONE, LEADER_S,
                () -> "generation " + number + " has begun, but its members (" + view.names(members)
                    + ") have no leader yet: see 'everbook status' and " + reportPath())
            .then(() -> steps.report("leader", view.name(view.ownLeader))
                .report("leaderMs", TimeUnit.NANOSECONDS.toMillis(view.nowNs - sinceNs)));
    }

    private void check(final boolean needsNoRight) {
        checkSelf(needsNoRight);
        require(members.contains(view.self), "the members must include " + view.name(view.self)
            + ", the site that is being promoted");
        for (final int member : members) {
            require(member == view.self || view.shows(member, peer -> peer.sequence() > 0),
                view.name(member) + " cannot become a member: it is unreachable, empty or superseded");
            require(member == view.self || view.shows(member, peer -> peer.agreement() == view.settings.agreement()),
                view.name(member) + " cannot become a member: its configuration differs from that of "
                    + view.name(view.self));
        }
    }

    private void checkSelf(final boolean needsNoRight) {
        require(view.history().number() == before && site.histories.successor() == null, overtaken());
        if (site.histories.isForked()) {
            require(request.action() == StandbyAction.PROMOTE && request.isForced()
                && !site.histories.hasForeignRival(), "FORK: " + site.histories.description());
        }
        final PromotionBlocker obstacle = site.right.obstacle();
        require(obstacle == PromotionBlocker.NONE || obstacle.yieldsToForce() && needsNoRight,
            view.name(view.self) + " was not promoted: " + PromotionBlocker.words(obstacle.ordinal())
                + (obstacle == PromotionBlocker.OF_ANOTHER
                    ? " (" + view.name(view.shared.designatedStandby()) + ")" : "")
                + (obstacle.yieldsToForce() ? ". --force overrides this check. Warning: " + obstacle.risk() : ""));
    }

    private void checkPromotion() {
        require(view.anyLeader == Beacon.NONE, whoLeads());
        check(request.isForced());
        final int count = view.countMembers(peer -> peer.sequence() > 0) + (view.isMember(view.self) ? 1 : 0);
        require(request.isForced() || !view.isMajority(count), count + " of " + view.members.size() + " members"
            + " respond and may elect a leader at any moment. Stop them first, or use --force. Warning: "
            + PromotionBlocker.RISK);
    }

    /** The new generation replaces all that this site knows of, also one that its last record has handed over to. */
    private void begin(final boolean halts) {
        final Generation handOver = view.shared.handOver();
        final History parent = handOver == null ? view.history() : view.history().extend(handOver, 0, List.of());
        final List<Lineage.Link> replaced = site.histories.rivalLinks();
        number = Epoch.generationAfter(replaced.stream().mapToInt(Lineage.Link::generation)
            .reduce(Math.max(parent.number(), view.end.generation()), Math::max), view.self);
        require(number <= Epoch.GENERATION_MAX, PromotionBlocker.words(PromotionBlocker.NO_NUMBER.ordinal()));
        require(site.promise() == steps.proposal, overtaken());
        final Generation generation = new Generation(number, SiteIds.bits(members), view.end.sequence(),
            view.end.checksum(), false, halts && view.shared.rightHolder().isInForce(), request.mandate());
        view.ports.journal().sessions().forEach(this::reportSession);
        syncRecords();
        final Beacon furthest = view.furthest();
        writeReport(generation, furthest == null ? 0 : Math.max(0, furthest.sequence() - view.end.sequence()));
        final long promotedNs = steps.proposal == 0 ? promotionTime() : steps.proposal;
        steps.abstains = false;
        steps.proposal = 0;
        site.found(parent.extend(generation, promotedNs, replaced));
    }

    /** A power cut must not leave a generation whose first records exist nowhere. */
    private void syncRecords() {
        view.ports.journal().sync();
    }

    /** Later than every promotion that this site knows of, whatever the clocks say. */
    private long promotionTime() {
        return LongStream.concat(site.histories.rivalLinks().stream().mapToLong(Lineage.Link::promotedNs),
            LongStream.of(view.history().lineage().lastPromotionNs(), site.promise()))
            .reduce(view.timeNs(), Math::max) + 1;
    }

    private void reportSession(final OutageView.SessionEnd session) {
        final long known = Math.max(session.lastCommand(), view.peers.commands().getOrDefault(session.session(), 0L));
        steps.report("session." + session.session(), describe(session, known));
    }

    static String describe(final OutageView.SessionEnd session, final long knownCommand) {
        return "participant " + session.participant() + " loggedOn " + session.isLoggedOn() + " keptCommand "
            + session.lastCommand() + " knownCommand " + knownCommand + " keptEvent " + session.lastEvent();
    }

    private void writeReport(final Generation generation, final long behind) {
        steps.report("site", view.name(view.self)).report("generation", number).report("members", view.names(members))
            .report("received", Instant.EPOCH.plusNanos(view.timeNs() - (view.nowNs - sinceNs)))
            .report("person", request.mandate().person()).report("reason", request.mandate().reason())
            .report("planned", generation.isPlanned()).report("forced", request.isForced())
            .report("outage", generation.isOutage()).report("lastSequence", generation.sequence())
            .report("behind", behind).report("file", reportPath());
        view.ports.disk().write(reportName(number), steps.report());
    }

    static String reportName(final int number) {
        return "promotion-" + number + ".txt";
    }

    private String reportPath() {
        return view.settings.directory() + "/" + reportName(number);
    }

    private boolean allNewMembers(final Predicate<Beacon> condition) {
        return members.stream().allMatch(member -> member == view.self || view.shows(member, condition));
    }

    private String whoLeads() {
        return view.name(view.anyLeader) + " leads, so the cluster still has a quorum; nothing was done. Use --planned"
            + " to migrate a running exchange";
    }

    private static String overtaken() {
        return "another generation has begun in the meantime: see 'everbook status'";
    }
}
