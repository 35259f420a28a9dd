package io.everbook.site.promotion;

import io.aeron.Aeron;
import io.everbook.api.EverbookException;
import io.everbook.journal.JournalReader;
import io.everbook.site.Agreement;
import io.everbook.site.SiteConfig;
import io.everbook.site.driver.InquiryClient;
import io.everbook.site.generation.Generation;
import io.everbook.site.idle.Sleeper;
import io.everbook.site.idle.ThreadWaker;
import io.everbook.site.replication.Beacon;
import io.everbook.site.replication.Courier;
import io.everbook.site.replication.Peers;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.PartThreads;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a site's {@link Courier}, and gives it what the site has to say.
 */
public final class Beacons implements AutoCloseable {
    /** A standby's lag grows by half of it. Nobody has to wake the courier, which would cost the service. */
    private static final long FEED_NS = TimeUnit.MICROSECONDS.toNanos(700);

    private final Peers peers = new Peers();
    private final SiteResources ground;
    private final SiteState state;
    private final long agreement;
    private final JournalSyncSchedule muster;
    private AgentRunner runner;
    private volatile Beacon.Want want = Beacon.Want.NOTHING;
    private volatile int hops = Beacon.NONE;

    /** Prepares the exchange of beacons, which begins with {@link #start}. */
    public Beacons(final SiteResources ground) {
        this.ground = ground;
        state = ground.state;
        agreement = Agreement.hash(ground.config.agreement());
        muster = new JournalSyncSchedule(ground.config.member(), () -> peers.answering(System.nanoTime()),
            new Forcing(ground.directory.journal(), () -> state.read().sequence()));
    }

    /** Starts sending and receiving beacons. */
    public void start() {
        final SiteConfig config = ground.config;
        state.journalEnd(journalEnd());
        final Aeron aeron = InquiryClient.connectUnattended(config, "courier");
        final RoleProbe probe = new RoleProbe(aeron.countersReader());
        final Courier courier = new Courier(aeron, config.self().consensus(), config.known(),
            ground.directory.journal(), config.standbys().catchUp(), config.clusterSecret().stamp(), peers,
            () -> own(probe), ground.parts.safeguards().heedsGenerations() ? state.standing()::hear : heard -> { });
        runner = new AgentRunner(idling(courier), ground.errors("courier"), null, courier);
        AgentRunner.startOnThread(runner, new PartThreads(() -> ground.partEnded("courier")));
    }

    public boolean isStarted() {
        return runner != null;
    }

    /** The latest beacons of the other sites. */
    public Peers peers() {
        return peers;
    }

    /** The hash of the settings that all sites must share. */
    public long agreement() {
        return agreement;
    }

    /** What a standby says. */
    void follows(final Beacon.Want feed, final int hopsToAMember) {
        want = feed;
        hops = hopsToAMember;
    }

    /** The schedule by which this site syncs its journal. */
    public JournalSyncSchedule muster() {
        return muster;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(runner);
    }

    /** A member that waits for a quorum hasn't opened its journal, and may hold more than any standby. */
    private long journalEnd() {
        if (ground.directory.isFresh()) {
            return 0;
        }
        try (JournalReader journal = JournalReader.open(ground.directory.journal())) {
            return journal.lastSequence();
        } catch (final EverbookException noneOrTorn) {
            return 0;
        }
    }

    private Beacon own(final RoleProbe probe) {
        final Generation generation = state.standing().generation();
        final int role = probe.role(state.standing());
        final boolean isLed = (role == RoleProbe.LEADER || role == RoleProbe.FOLLOWER) && probe.isSettled();
        final int leader = isLed ? state.leader() : peers.answering(System.nanoTime()).filter(Beacon::leads)
            .filter(each -> each.isOf(generation)).mapToInt(Beacon::site).findFirst().orElse(Beacon.NONE);
        return new Beacon(ground.config.member(), generation, Math.max(state.read().sequence(), state.journalEnd()),
            state.logPosition(), role, isLed && state.caughtUp() ? 0 : hops, leader, agreement, want,
            muster.told());
    }

    private IdleStrategy idling(final Courier courier) {
        return ground.alarm.add(new Sleeper(ground.alarm, ThreadWaker.COURIER) {
            @Override
            protected void sleep(final long ns) {
                LockSupport.parkNanos(courier.isFeeding() ? FEED_NS : ns);
            }

            @Override
            protected void wake(final Thread sleeping) {
                LockSupport.unpark(sleeping);
            }

            /** It rests after work too: records gather meanwhile, and leave in fewer packets. */
            @Override
            protected int concerned(final int workCount) {
                if (workCount > 0) {
                    ground.alarm.ring(this, ThreadWaker.DRIVER);
                    LockSupport.parkNanos(FEED_NS);
                }
                return 0;
            }
        });
    }
}
