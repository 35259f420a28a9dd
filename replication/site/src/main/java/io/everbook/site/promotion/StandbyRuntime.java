package io.everbook.site.promotion;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.everbook.api.Epoch;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteMember;
import io.everbook.site.driver.HastenedClock;
import io.everbook.site.generation.Generation;
import io.everbook.site.replication.Beacon;
import io.everbook.site.replication.Courier;
import io.everbook.site.replication.Peers;
import io.everbook.site.replication.Sources;
import io.everbook.site.replication.StandbyFeedReceiver;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;

import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A site as a standby of one generation: keeps a source, has what it sends applied, and says how far behind it is. One
 * thread.
 */
public final class StandbyRuntime implements AutoCloseable {
    private static final int FRAGMENT_LIMIT = 32;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long AVOID_NS = TimeUnit.SECONDS.toNanos(1);
    /** What is lost is asked for again after a hundred times this; sooner, and a long way chokes on the answers. */
    private static final long NAK_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int ROUND_TRIPS_TO_A_FEED = 4;

    private final SiteResources ground;
    private final SiteState state;
    private final Generation generation;
    private final Beacons beacons;
    private final Sources sources;
    private final Replica replica;
    private final StandbyFeedReceiver tap;
    private final Subscription subscription;
    private Beacon.Want want = Beacon.Want.NOTHING;
    private long lookedNs = System.nanoTime() - LOOK_NS;
    private int said = Beacon.NONE;
    private long progressNs;
    private long appliedNs = lookedNs - PATIENCE_NS;
    private long lagNs;
    private String trouble = "";
    private boolean isLeftBehind;

    /** Opens the standby's records and subscribes to its feed. */
    public StandbyRuntime(final SiteResources ground, final Beacons beacons, final Aeron aeron) {
        this.ground = ground;
        this.beacons = beacons;
        state = ground.state;
        generation = state.standing().generation();
        final Roster roster = ground.roster();
        sources = new Sources(beacons.peers(), roster.self(), beacons.agreement(), ground.config.standbys().sources()
            .stream().flatMap(name -> ground.config.known().list().find(name).stream()).map(SiteMember::id).toList());
        final boolean isFounder = roster.votes(roster.self()) && ground.records().sequence() < generation.sequence();
        replica = new Replica(ground, isFounder ? generation.sequence() : Long.MAX_VALUE);
        tap = new StandbyFeedReceiver(replica);
        subscription = aeron.addSubscription("aeron:udp?nak-delay=" + HastenedClock.driverNs(NAK_DELAY_NS)
            + "|endpoint=" + ground.config.self().consensus(), Courier.RECORDS);
    }

    /** Applies received records and returns the amount of work done. */
    public int doWork(final long nowNs) {
        final long before = sequence();
        final int workCount = subscription.poll(tap, FRAGMENT_LIMIT);
        replica.rethrow();
        if (sequence() != before) {
            replica.applied();
            progressNs = nowNs;
            appliedNs = nowNs;
            lagNs = ageNs();
            trouble = "";
        }
        if (nowNs - lookedNs >= LOOK_NS && !state.standing().isEnding()) {
            lookedNs = nowNs;
            tell(keepSource(nowNs), nowNs);
        }
        return workCount;
    }

    /** Whether its feed is still bringing the last records before a move: clients would wait for a new one. */
    public boolean isFinishing(final long nowNs) {
        return nowNs - appliedNs < PATIENCE_NS && state.standing().goesOnBehind(sequence());
    }

    /** Whether a source has shown that this site's last records are of a generation that ended before them. */
    public boolean isLeftBehind() {
        return isLeftBehind;
    }

    @Override
    public void close() {
        beacons.follows(Beacon.Want.NOTHING, Beacon.NONE);
        state.figures().replace(PeerStatus.STANDBY, Map.of());
        state.caughtUp(false);
        CloseHelper.quietClose(subscription);
    }

    private Beacon keepSource(final long nowNs) {
        final boolean isOver = want.source() != Beacon.NONE && isOver(nowNs);
        final Beacon source = sources.choose(want.source(), generation, sequence(), nowNs);
        final int site = source == null ? Beacon.NONE : source.site();
        if (isOver || site != want.source()) {
            if (site != said && source != null) {
                said = site;
                ground.reporter.say("source=" + ground.roster().name(site));
            }
            want = tap.open(site, sequence(), replica.records().chain());
            progressNs = nowNs;
        }
        return source;
    }

    private boolean isOver(final long nowNs) {
        final Peers.Heard source = beacons.peers().of(want.source());
        progressNs = source.beacon().sequence() > sequence() ? progressNs : nowNs;
        switch (tap.refusal()) {
            case NONE -> {
                if (nowNs - progressNs < PATIENCE_NS + ROUND_TRIPS_TO_A_FEED * source.roundTripNs()) {
                    return false;
                }
                avoid("sends nothing", nowNs);
            }
            case DELETED -> onDeleted(nowNs);
            case OTHER_CHAIN -> {
                isLeftBehind = Epoch.generation(replica.records().engine().epoch()) < generation.number()
                    && source.beacon().hops() != Beacon.NONE;
                avoid("has other records up to sequence " + sequence() + ": see ./everbook journal diff", nowNs);
            }
            default -> { }
        }
        return true;
    }

    private void onDeleted(final long nowNs) {
        if (sequence() == 0) {
            replica.beginBehind(SiteMember.find(ground.config.known().ever(), want.source()));
        } else {
            avoid("has deleted the records behind " + sequence() + ": start this site on an empty directory", nowNs);
        }
    }

    private void avoid(final String why, final long nowNs) {
        trouble = ground.roster().name(want.source()) + " " + why;
        sources.avoid(want.source(), nowNs + AVOID_NS);
    }

    private void tell(final Beacon source, final long nowNs) {
        final boolean isLive = source != null && sources.isLive(source) && trouble.isEmpty();
        final Beacon most = beacons.peers().ever().filter(each -> each.isOf(generation))
            .max(Comparator.comparingLong(Beacon::sequence)).orElse(null);
        final long behind = most == null ? 0 : Math.max(0, most.sequence() - sequence());
        if (isLive && sequence() >= source.sequence()) {
            state.caughtUp(true);
        }
        if (state.caughtUp() || most != null && behind == 0) {
            replica.tellKeys();
        }
        beacons.follows(want, isLive && state.caughtUp() ? source.hops() + 1 : Beacon.NONE);
        state.notReady(isLive ? state.caughtUp() ? "" : "catching up with its source" : whyNotLive(source, nowNs));
        state.figures().replace(PeerStatus.STANDBY, Map.of("Source", (long) want.source(), "LagCommands", behind,
            "LagBytes", behind == 0 ? 0 : Math.max(0, most.logPosition() - state.logPosition()),
            "LagMs", TimeUnit.NANOSECONDS.toMillis(
                nowNs - appliedNs < PATIENCE_NS ? lagNs : isLive && behind == 0 ? 0 : ageNs())));
    }

    private String whyNotLive(final Beacon source, final long nowNs) {
        final Beacon differing = sources.differing(nowNs);
        if (differing != null && source == null) {
            return "its engine.* or its quarantine differ from those of " + ground.roster().name(differing.site());
        }
        if (beacons.peers().answering(nowNs).findAny().isEmpty()) {
            return "no site answers: they are down, or don't list this one, or have another secret";
        }
        return trouble.isEmpty() ? "no leader" : trouble;
    }

    private long ageNs() {
        return sequence() == 0 ? 0 : Math.max(0, ground.clock.wallNs() - replica.records().engine().timeNs());
    }

    private long sequence() {
        return replica.records().sequence();
    }
}
