package io.everbook.site.consensus;

import io.aeron.Aeron;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteTimers;
import io.everbook.site.state.Roster;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Says when a site that could be elected may ask for votes.
 *
 * <p>Two that ask at once split the votes, and all wait for another round. So the site that comes after the lost leader
 * in the members' order asks at once, and each next one an election timeout later. Nobody asks before a quorum
 * canvasses, see {@link PreVoteCheck}. A site waits where it can still hear that another was elected: the consensus
 * module is told that somebody else is appointed, since once nominated it would hear nothing and end by calling a
 * healthy leader into an election. If rounds follow each other, chance decides.
 *
 * <p>In a planned move the log has just said that the leader goes. So the target asks as soon as Aeron lets it, which
 * is when all have canvassed once, and the others wait twice as long as a leader may be silent.
 *
 * <p>Used by the consensus module's thread, but for {@link #prefer}, {@link #founds} and {@link #hold}.
 */
public final class Nomination {
    private static final long ONE_ELECTION_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int NOBODY = -2;
    /** Where one of three doesn't canvass, the others can't be nominated before a leader's silence has passed. */
    private static final int PREFERRED = 2;

    private final Random chance = new Random();
    private final List<SiteMember> members;
    private final SiteTimers timers;
    private final int self;
    private final IntSupplier lastLeader;
    private volatile int elected = -1;
    private volatile Preference preference;
    private volatile boolean isHeld;
    private long canvassNs;
    private boolean canvassed;
    private volatile boolean isFounding;
    private long nominatedNs;

    /**
     * Creates it.
     *
     * @param roster     of the generation.
     * @param timers     of the site.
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
     * Leaves the first word in an election that begins now to one site; any thread.
     *
     * @param member the site's id.
     */
    public void prefer(final int member, final long nowNs) {
        preference = new Preference(member, nowNs);
    }

    /**
     * Leaves a generation's first election to its lowest member, which clients ask first, for as long as Aeron waits
     * for a late member. Else whoever has waited for that one asks at the moment that it comes, and it does too.
     */
    public void founds() {
        isFounding = true;
    }

    /**
     * An election is over. The log tells of it too, but later: two sites that count from different leaders would ask at
     * the same time, and split the votes.
     *
     * @param leader its id.
     */
    void elected(final int leader) {
        elected = leader;
        isFounding = false;
    }

    /** The winner of the last election, or -1. Any thread may ask. */
    public int leader() {
        return elected;
    }

    /** Keeps this site from asking for votes, or lets it; any thread. */
    public void hold(final boolean holds) {
        isHeld = holds;
    }

    /** The consensus module's source of chance, which says how long a nominated site waits. */
    public Random random() {
        return new Delay();
    }

    /**
     * Who alone may ask for votes.
     *
     * @param nowNs          of the monotonic clock.
     * @param quorumCanvasses whether this site canvasses and others with it.
     * @param ballotNs        how long a ballot lasts.
     * @return a member's id, {@link Aeron#NULL_VALUE} if anybody may.
     */
    int appointed(final long nowNs, final boolean quorumCanvasses, final long ballotNs) {
        if (!quorumCanvasses || !canvassed) {
            canvassNs = nowNs;
        }
        canvassed = quorumCanvasses;
        final Preference first = preference;
        if (!isHeld && first != null && nowNs - first.sinceNs() < PREFERRED * timers.heartbeatTimeoutNs()) {
            return first.member();
        }
        if (!quorumCanvasses || isHeld) {
            return NOBODY;
        }
        if (isFounding && nowNs - canvassNs < timers.canvassTimeoutNs()) {
            return members.get(0).id();
        }
        final long waitNs = rank(elected < 0 ? lastLeader.getAsInt() : elected) * ballotNs;
        return nowNs - canvassNs < waitNs ? NOBODY : Aeron.NULL_VALUE;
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

    private int rank(final int leader) {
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

    private record Preference(int member, long sinceNs) {
    }

    private final class Delay extends Random {
        private static final long serialVersionUID = 1L;

        @Override
        public double nextDouble() {
            return delay(System.nanoTime());
        }
    }
}
