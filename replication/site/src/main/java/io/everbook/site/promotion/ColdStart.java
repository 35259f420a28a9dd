package io.everbook.site.promotion;

import io.everbook.protocol.DecreeKind;
import io.everbook.site.SiteMember;
import io.everbook.site.generation.Decree;
import io.everbook.site.generation.GenerationState;
import io.everbook.site.generation.Mandate;
import io.everbook.site.replication.Beacon;
import io.everbook.site.replication.Peers;
import io.everbook.site.state.Roster;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps a member that finds no leader at its start, or has had none for a while, from electing one until every standby
 * has said that it wasn't promoted meanwhile, or an operator overrides. One that was promoted tells its generation,
 * which ends this one.
 */
public final class ColdStart {
    /** What was said earlier may no longer be so. */
    private static final long WORD_NS = TimeUnit.SECONDS.toNanos(1);
    /** No election takes so long, and no operator is quicker. */
    private static final long LEADERLESS_NS = TimeUnit.SECONDS.toNanos(5);

    private final Supplier<Roster> roster;
    private final Peers peers;
    private final GenerationState standing;
    private final boolean haltsInstruments;
    private boolean isOverridden;
    private long ledNs;
    private long unledNs;
    private boolean isInDoubt;

    /** Creates the check that a starting member has not been superseded. */
    public ColdStart(
        final Supplier<Roster> roster, final Peers peers, final GenerationState standing,
        final boolean haltsInstruments) {
        this.roster = roster;
        this.peers = peers;
        this.standing = standing;
        this.haltsInstruments = haltsInstruments;
    }

    public boolean isAllowed() {
        return isOverridden || silent().isEmpty();
    }

    /** Describes for an operator what delays the start. */
    public String waitingFor() {
        return "word from " + Roster.names(silent()) + " that no standby was promoted; or for"
            + " './everbook standby override'";
    }

    /** Gives those that are passed over. The log is told before any client comes. */
    public List<SiteMember> override(final Mandate mandate) {
        isOverridden = true;
        standing.decrees().add(Decree.of(DecreeKind.OVERRIDE, 0, Roster.bits(silent()), 0, mandate));
        return silent();
    }

    /** Whether a site that votes may ask for votes. One that stood still takes its leader for alive for a moment. */
    public boolean mayElect(final boolean isLed, final long nowNs) {
        final boolean isLate = nowNs - ledNs > LEADERLESS_NS;
        ledNs = isLed ? nowNs : ledNs;
        unledNs = isLed && !isLate ? unledNs : nowNs;
        if (nowNs - unledNs > WORD_NS) {
            isInDoubt = false;
            isOverridden = false;
        }
        isInDoubt |= isLate;
        return !isInDoubt || isAllowed();
    }

    /** The site is about to vote. */
    public void begin(final boolean haveAllStarted) {
        ledNs = System.nanoTime();
        unledNs = ledNs;
        if (haltsInstruments && haveAllStarted) {
            standing.decrees().add(Decree.of(DecreeKind.OUTAGE, 0, 0, 0, new Mandate("", "site.coldStart=OUTAGE")));
        }
    }

    private List<SiteMember> silent() {
        final List<Integer> heard = peers.since(System.nanoTime() - WORD_NS).map(Beacon::site).toList();
        return roster.get().standbys().stream().filter(site -> !heard.contains(site.id())).toList();
    }
}
