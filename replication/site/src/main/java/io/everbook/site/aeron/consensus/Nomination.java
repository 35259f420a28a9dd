package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteTimers;
import io.everbook.site.state.Roster;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Decides when an eligible member may request votes, in order to avoid split votes.
 *
 * <p>The lost leader's first successor may request votes at once, and each following member one election timeout
 * later. If that leader has published no order of successors, the members follow it in their listed order. No member
 * requests votes before a quorum canvasses; see {@link PreVoteCheck}. To delay a member, this class makes the consensus
 * module believe that another leader is appointed. The member thus keeps canvassing and can learn of a winner; once
 * nominated, it would miss that and force a healthy leader into an election. After repeated rounds the delay is random.
 *
 * <p>In a switchover, the target requests votes as soon as Aeron allows, which is when all members have canvassed once.
 * The other members wait for twice the heartbeat timeout in force, or for one ballot if the target cannot win.
 *
 * <p>A member that has stepped aside, or is otherwise unfit to lead, requests votes only if nobody else has won, or
 * if nobody else can win.
 *
 * <p>Used by the consensus module's thread, except for the methods that say otherwise.
 */
public final class Nomination {
    private static final long ONE_ELECTION_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int NO_CANDIDATE = -2;
    /** If one of three members does not canvass, the others are nominated only after the heartbeat timeout. */
    private static final int PREFERRED = 2;
    /** How many rounds a deferred member leaves to the others, whose first ballot may fail. */
    private static final int LAST = 3;
    private static final int RESIGNED = LAST + 2;

    private final Random chance = new Random();
    private final Map<Integer, List<Integer>> successors = new ConcurrentHashMap<>();
    private final List<SiteMember> members;
    private final SiteTimers timers;
    private final int self;
    private final IntSupplier lastLeader;
    private volatile int elected = -1;
    private volatile Preference preference;
    private volatile boolean isHeld;
    private volatile boolean isLast;
    private volatile boolean isBehind;
    private volatile boolean isUnfit;
    private volatile boolean isAside;
    private volatile boolean isResigning;
    /** Whether this site has caused the present election by stepping aside. */
    private volatile boolean hasResigned;
    private long canvassNs;
    private boolean canvassed;
    private boolean isUnopposed;
    private volatile boolean isFounding;
    private long nominatedNs;

    /**
     * Creates it.
     *
     * @param roster of the generation.
     * @param lastLeader the id of the last leader before this site's first election, -1 if there was none.
     */
    public Nomination(final Roster roster, final SiteTimers timers, final IntSupplier lastLeader) {
        members = roster.members();
        this.timers = timers;
        self = roster.self();
        this.lastLeader = lastLeader;
        nominatedNs = System.nanoTime() - ONE_ELECTION_NS;
    }

    /**
     * Lets one member request votes first in the election that is starting. Thread safe.
     *
     * @param inForce the timers that apply now.
     */
    public void prefer(final int member, final long nowNs, final SiteTimers inForce) {
        preference = new Preference(member, nowNs + PREFERRED * inForce.heartbeatTimeoutNs());
    }

    /**
     * Sets the order in which members request votes when a leader is lost. Thread safe.
     *
     * @param leader the id of the member that has published the order.
     * @param order the ids of all members; any other list stands for the listed order.
     */
    public void successors(final int leader, final List<Integer> order) {
        successors.put(leader, order.size() == members.size() ? order : List.of());
    }

    /**
     * Prefers the lowest member, which clients try first, in a generation's first election, for as long as Aeron waits
     * for a late member. Otherwise a waiting member and the late member would request votes at the same time.
     */
    public void founds() {
        isFounding = true;
    }

    /** Records the winner before the log reports it. Members that count from different leaders would split the vote. */
    void elected(final int leader) {
        elected = leader;
        isFounding = false;
        preference = null;
        hasResigned = isResigning;
    }

    /** Ends this site's leadership, and lets even unfit members go first in the next election. Thread safe. */
    public void resign() {
        hasResigned = true;
        preference = null;
        isResigning = true;
    }

    /** Whether this site still has to give up its leadership. */
    boolean isResigning(final boolean leads) {
        if (isResigning && !leads) {
            isResigning = false;
        }
        return isResigning;
    }

    /** Defers a site that misses the clients, and gives the others a turn before one that has failed. Thread safe. */
    public void unfit(final boolean missesClients, final boolean hasFailed) {
        isUnfit = missesClients;
        isAside = hasFailed;
    }

    /** Whether a switchover is in progress. */
    boolean isSwitching(final long nowNs) {
        final Preference first = preference;
        return first != null && nowNs - first.untilNs() < 0;
    }

    /** The winner of the last election, or -1. Any thread may ask. */
    public int leader() {
        return elected;
    }

    /** Keeps this site from asking for votes, or lets it; any thread. */
    public void hold(final boolean holds) {
        isHeld = holds;
    }

    /** Lets this site ask for votes only after every other member has had its turn; any thread. */
    public void defer(final boolean defers) {
        isLast = defers;
    }

    /**
     * Gives the other members one turn each before this site, which would have to apply a backlog before it could lead.
     * It may also not have reached the record that names the target of a switchover. This has no effect on the site's
     * first election, in which all members may be starting. Thread safe.
     */
    public void behind(final boolean hasBacklog) {
        isBehind = hasBacklog;
    }

    /** Ends every deferral while no other member can win, because waiting would only prolong the outage. */
    void unopposed(final boolean nobodyElseCanWin) {
        isUnopposed = nobodyElseCanWin;
    }

    /** The consensus module's random source, which determines the nomination delay. */
    public Random random() {
        return new Delay();
    }

    /**
     * Returns the only member that may request votes now.
     *
     * @param nowNs of the monotonic clock.
     * @param ballotNs how long a ballot lasts.
     * @return a member's id, or {@link Aeron#NULL_VALUE} if any member may.
     */
    int appointed(final long nowNs, final boolean quorumCanvasses, final long ballotNs) {
        if (!quorumCanvasses || !canvassed) {
            canvassNs = nowNs;
        }
        canvassed = quorumCanvasses;
        final Preference first = preference;
        if (!isHeld && first != null && nowNs - first.untilNs() < 0) {
            return first.member();
        }
        if (!quorumCanvasses || isHeld) {
            return NO_CANDIDATE;
        }
        if (isFounding && nowNs - canvassNs < timers.canvassTimeoutNs()) {
            return members.get(0).id();
        }
        final int rounds = isUnopposed ? 0 : deferredRounds();
        final long waitNs = (rank(elected < 0 ? lastLeader.getAsInt() : elected) + rounds * members.size()) * ballotNs;
        return nowNs - canvassNs < waitNs ? NO_CANDIDATE : Aeron.NULL_VALUE;
    }

    /** Stops waiting for the target of a switchover, once members that might vote for it have had time to canvass. */
    void onTargetCannotWin(final long nowNs, final long ballotNs) {
        if (nowNs - canvassNs >= ballotNs) {
            preference = null;
        }
    }

    /**
     * How long a nominated site waits, as a share of half the election timeout.
     *
     * @param nowNs of the monotonic clock.
     * @return from 0 to 1.
     */
    double delay(final long nowNs) {
        final boolean again = nowNs - nominatedNs < ONE_ELECTION_NS;
        nominatedNs = nowNs;
        return again ? chance.nextDouble() : 0;
    }

    private int deferredRounds() {
        return (hasResigned ? RESIGNED : isLast || isUnfit ? LAST : isAside ? 1 : 0)
            + (isBehind && elected >= 0 ? 1 : 0);
    }

    private int rank(final int leader) {
        final int published = successors.getOrDefault(leader, List.of()).indexOf(self);
        if (published >= 0) {
            return published;
        }
        final int own = indexOf(self);
        return leader < 0 ? own : Math.floorMod(own - indexOf(leader) - 1, members.size());
    }

    private int indexOf(final int id) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).id() == id) {
                return i;
            }
        }
        return -1;
    }

    private record Preference(int member, long untilNs) {
    }

    private final class Delay extends Random {
        private static final long serialVersionUID = 1L;

        @Override
        public double nextDouble() {
            return delay(System.nanoTime());
        }
    }
}
