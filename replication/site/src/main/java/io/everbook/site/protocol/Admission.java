package io.everbook.site.protocol;

import io.everbook.api.Epoch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides when a member that starts may vote. Raft assumes that no member forgets a vote or a log entry. A member that
 * may have forgotten some stays out until an intact majority holds everything, or until a new generation begins.
 */
final class Admission {
    /** A recovery starts only after the same members have answered for this long, so that they agree on a founder. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(2);
    /** The same while a member is missing, which may be about to start and may hold more. */
    private static final long SETTLE_INCOMPLETE_NS = TimeUnit.SECONDS.toNanos(10);
    /** Other sites may remember more than this one, and some of them are known only by their beacons. */
    private static final long LISTEN_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SiteView view;
    private final long startNs;
    private final StandbyFence fence;
    private final List<Beacon> members = new ArrayList<>();
    private int markLeader = Beacon.NONE;
    private long mark;
    private int settledCount;
    private long settledNs;
    private String waitingFor = "";

    /** What the member does next. An outage is a wait that an operator may override. */
    enum Decision {
        WAIT, OUTAGE, VOTE, RECOVER
    }

    Admission(final SiteView view, final StandbyFence fence, final long startNs) {
        this.startNs = startNs;
        this.view = view;
        this.fence = fence;
    }

    void reset() {
        markLeader = Beacon.NONE;
        settledCount = 0;
    }

    String waitingFor() {
        return waitingFor;
    }

    Decision besideLeader(final Beacon own) {
        settledCount = 0;
        return isIntact(own) || isCoveredByMajority() ? Decision.VOTE
            : await("a majority of the other members to hold the log entries that this site may have lost");
    }

    Decision withoutLeader(final Beacon own) {
        markLeader = Beacon.NONE;
        final boolean needsRecovery = needsRecovery(own);
        final boolean mayRecover = needsRecovery && hasConsent() && view.anyLeader == Beacon.NONE;
        final boolean mayBeNew = !needsRecovery && own.recovery().isNew() && own.sequence() == 0;
        if (!mayRecover && !mayBeNew || settledCount != members.size()) {
            settledCount = members.size();
            settledNs = view.nowNs;
        }
        if (!view.isMajority(members.size())) {
            return await(view.members.size() / 2 + 1 - members.size() + " more of the other sites to respond");
        }
        if (!mayRecover && (needsRecovery || !isIntact(own))) {
            return await("a leader to respond, because " + doubt() + ". Start the other members, or accept the loss"
                + " with site.acceptLostTail" + (own.recovery().acceptsLostTail() && isSpent(own)
                ? ", which takes effect again after one start without it" : ""));
        }
        waitingFor = mayBeNew && view.settings.awaitsAllMembers() ? fence.waitingForNewExchange() : fence.waitingFor();
        if (!waitingFor.isEmpty()) {
            return Decision.OUTAGE;
        }
        if (view.nowNs - startNs < LISTEN_NS && (mayBeNew || !doAllAnswer())
            || mayBeNew && !doAllAnswer() && view.nowNs - settledNs < SETTLE_NS) {
            return await("the other sites, in case one of them holds records");
        }
        return needsRecovery ? recovery(own) : Decision.VOTE;
    }

    /** A member can lose its disk or withdraw its consent while a recovery is being prepared. */
    boolean mayFinishRecovery(final Beacon own) {
        return needsRecovery(own) && hasConsent() && !view.safe.isOutOfReach();
    }

    /** Whether an election among the members that answer could lose a committed record. */
    private boolean needsRecovery(final Beacon own) {
        members.clear();
        members.add(own);
        int intact = isIntact(own) ? 1 : 0;
        for (final Beacon peer : view.current) {
            if (view.isMember(peer.site())) {
                members.add(peer);
                intact += isIntact(peer) ? 1 : 0;
            }
        }
        return !view.isMajority(intact) || aheadOfTheLogs() != null;
    }

    private Decision recovery(final Beacon own) {
        if (own.sequence() == 0 && view.highestSequence() == 0) {
            return await("a site with records to respond. A new exchange needs empty directories on all sites");
        }
        if (view.safe.isOutOfReach()) {
            return await("a site that holds the safe records up to sequence " + view.safe.mark().sequence() + " to"
                + " respond. If none is left, 'everbook promote --force' discards them");
        }
        if (!needsNewGeneration()) {
            return Decision.VOTE;
        }
        final Beacon founder = Collections.max(members,
            Comparator.comparingLong(Beacon::sequence).thenComparingInt(each -> -each.site()));
        return founder == own && view.nowNs - settledNs > (doAllAnswer() ? SETTLE_NS : SETTLE_INCOMPLETE_NS)
            ? Decision.RECOVER : await(view.name(founder.site()) + " to start a new generation, because " + doubt());
    }

    /** An accepted lost tail starts a generation, unless a member's id is too high to vote in one. */
    private boolean needsNewGeneration() {
        return view.members.stream().allMatch(id -> id < Epoch.SITES);
    }

    /**
     * Whatever this site acknowledged lies below the commit position that the leader had after this site's start. Once
     * a majority without this site holds that much, every future majority includes one of them.
     */
    private boolean isCoveredByMajority() {
        final int leader = view.heardLeader;
        // A follower of an older build cannot name its leader if it has restarted from a snapshot in the same term.
        final Predicate<Beacon> follows = peer -> peer.hops() == 0 && (peer.leader() == leader || !peer.isServing());
        if (!view.shows(leader, follows) || !coversEveryMajority(view.countMembers(follows))) {
            markLeader = Beacon.NONE;
            return false;
        }
        if (markLeader != leader) {
            markLeader = leader;
            mark = view.current.stream().filter(follows).mapToLong(Admission::commitPosition).max().orElseThrow();
        }
        return coversEveryMajority(view.countMembers(follows.and(peer -> commitPosition(peer) >= mark)));
    }

    /** Commit positions need no term, because a generation has only one committed log. */
    private static long commitPosition(final Beacon member) {
        return member.position().committed().position();
    }

    private boolean coversEveryMajority(final int count) {
        return !view.isMajority(view.members.size() - count);
    }

    /** A site whose journal has a record that none of the intact logs can contain, or null. */
    private Beacon aheadOfTheLogs() {
        return Stream.concat(members.stream(), view.current.stream())
            .filter(each -> each.sequence() > view.history().generation().sequence()
                && !isInAnIntactLog(each.position().logPosition()))
            .findFirst().orElse(null);
    }

    private boolean isInAnIntactLog(final LogPosition record) {
        return record.position() == 0
            || members.stream().anyMatch(each -> isIntact(each) && each.position().logEnd().reaches(record));
    }

    /** Directories that were only copied need no consent if all members answer: no better copy can turn up. */
    private boolean hasConsent() {
        int consenting = 0;
        boolean isAsked = false;
        for (final Beacon member : members) {
            final boolean asks = member.recovery().acceptsLostTail() && (doAllAnswer() || !isSpent(member))
                || member.recovery().trust() == Trust.COPIED && doAllAnswer() && members.stream()
                    .allMatch(each -> isIntact(each) || each.recovery().trust() == Trust.COPIED);
            isAsked |= asks;
            consenting += asks || isIntact(member) ? 1 : 0;
        }
        return isAsked && view.isMajority(consenting);
    }

    private boolean isSpent(final Beacon member) {
        return Stream.concat(members.stream(), view.current.stream())
            .anyMatch(each -> (each.recovery().spent() & SiteIds.bit(member.site())) != 0);
    }

    private boolean doAllAnswer() {
        return members.size() == view.members.size();
    }

    private String doubt() {
        for (final Beacon member : members) {
            if (!isIntact(member)) {
                final String cause = switch (member.recovery().trust()) {
                    case POWER_CUT -> "its machine went down";
                    case COPIED -> "its directory is a copy or has gone back";
                    default -> "its directory was empty or restored";
                };
                return view.name(member.site()) + " may have lost acknowledged commands (" + cause + ")";
            }
        }
        return view.name(aheadOfTheLogs().site()) + " holds records that the members' logs lack";
    }

    private Decision await(final String what) {
        waitingFor = what;
        return Decision.WAIT;
    }

    private static boolean isIntact(final Beacon site) {
        return site.recovery().trust() == Trust.INTACT;
    }
}
