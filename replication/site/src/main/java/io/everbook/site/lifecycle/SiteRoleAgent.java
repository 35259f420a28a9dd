package io.everbook.site.lifecycle;

import io.aeron.Aeron;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteSeed;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.consensus.LogPorts;
import io.everbook.site.driver.InquiryClient;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.GenerationState;
import io.everbook.site.idle.ParkingSleeper;
import io.everbook.site.idle.Sleeper;
import io.everbook.site.idle.ThreadWaker;
import io.everbook.site.promotion.Beacons;
import io.everbook.site.promotion.ControlCommandSender;
import io.everbook.site.promotion.StandbyRuntime;
import io.everbook.site.service.SiteRecords;
import io.everbook.site.service.SiteResources;
import io.everbook.site.service.SiteStateUpdater;
import io.everbook.site.state.FailureLog;
import io.everbook.site.state.Roster;
import org.agrona.CloseHelper;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Has a site do what the newest generation that it knows asks of it: vote, follow, or, where it holds records that the
 * exchange has left behind, nothing. It passes from one to the other in the same process, with its engine as it is. One
 * thread: that which starts the site, then its own.
 */
public final class SiteRoleAgent implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long DORMANT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final SiteResources ground;
    private final SiteConfig config;
    private final GenerationState standing;
    private final Beacons beacons;
    private Aeron aeron;
    private ControlCommandSender decrees;
    private AdminRequestAgent desk;
    private volatile MemberRuntime membership;
    private StandbyRuntime following;
    private Thread thread;
    private int seeded;
    private volatile boolean isToVote;
    private boolean isSettled;
    private boolean isFounding;

    /** Creates the agent without starting any role. */
    public SiteRoleAgent(final SiteResources ground) {
        this.ground = ground;
        config = ground.config;
        standing = ground.state.standing();
        beacons = new Beacons(ground);
    }

    /** Returns when the site votes, follows, or knows that it may do neither. */
    public void start() {
        standing.adopt(Generation.read(config.directory()));
        seeded = SiteSeed.read(config.directory()).generation();
        prepare(ground.roster(), standing.generation());
        if (seeded > 0) {
            config.known().awaitList();
        }
        while (!isSettled) {
            step();
            LockSupport.parkNanos(POLL_NS);
        }
        thread = new Thread(this::run, "duties-" + config.member());
        thread.start();
        if (standing.duty() == GenerationState.Duty.FOLLOWS && !isToVote && !ground.warmsUp()) {
            JitWarmUp.run(config, 0);
        }
    }

    /** Null unless the site is a member. */
    public MemberRuntime membership() {
        return membership;
    }

    /** A member whose quorum is gone turns to copying what others hold, or back. */
    void abstain(final boolean abstains) {
        isToVote = !abstains && ground.roster().votes(config.member());
        if (abstains && membership != null) {
            leave();
        }
    }

    @Override
    public void close() {
        if (thread != null && thread != Thread.currentThread()) {
            LockSupport.unpark(thread);
            CloseHelper.quietClose(thread::join);
        }
        if (membership != null) {
            membership.leave();
        }
        CloseHelper.quietCloseAll(beacons, this::leave, aeron);
    }

    private void run() {
        while (desk == null && !config.known().hasGenerations() && !ground.isClosing()) {
            LockSupport.parkNanos(DORMANT_NS);
        }
        final Sleeper idle = ground.alarm.add(new ParkingSleeper(ground.alarm, ThreadWaker.DUTIES, () -> 0));
        try {
            while (!ground.isClosing()) {
                idle.idle(step());
            }
        } catch (final Throwable ex) {
            try {
                new FailureLog(ground.directory.failures(), System.err)
                    .record("its duty", ground.state.read().sequence(), ground.state.logPosition(), ex);
            } finally {
                ground.halt.halt(1);
            }
        }
    }

    /** The first members alone need no desk and no beacons, until they are told a list. */
    private void equip() {
        final boolean hasGenerations = config.known().hasGenerations();
        if (desk == null && (hasGenerations || config.standbys().coldOutage())) {
            aeron = InquiryClient.connectUnattended(config, "duties");
            decrees = new ControlCommandSender(ground, beacons.peers(), aeron);
            desk = new AdminRequestAgent(ground, beacons, decrees, this);
        }
        if (hasGenerations && !beacons.isStarted()) {
            ground.answer();
            beacons.start();
        }
    }

    private int step() {
        equip();
        if (standing.duty() != GenerationState.Duty.SUPERSEDED && config.known().isRetired()) {
            retire();
        }
        if (standing.isEnding() && !isAboutToFound()) {
            adopt(standing.next());
        }
        final long nowNs = System.nanoTime();
        final int workCount = standing.generation().number() < seeded ? 0 : act(nowNs);
        if (desk != null) {
            decrees.poll(nowNs);
            desk.poll(nowNs);
            beacons.muster().poll(nowNs, standing.duty() == GenerationState.Duty.FOLLOWS);
        }
        return workCount;
    }

    private boolean isAboutToFound() {
        return following != null && !isToVote && (standing.next().members() & Roster.bit(config.member())) != 0
            && following.isFinishing(System.nanoTime());
    }

    private int act(final long nowNs) {
        if (standing.duty() == GenerationState.Duty.SUPERSEDED) {
            isSettled = true;
        } else if (membership != null) {
            isSettled |= membership.poll();
        } else if (isToVote && isAtItsLog()) {
            join();
        } else {
            return follow(nowNs);
        }
        return 0;
    }

    /** Whether the site has all that lies before its generation's log, or gets it as a returning member does. */
    private boolean isAtItsLog() {
        return standing.generation().number() == 0 || !ground.directory.isFresh() || ground.directory.isIncomplete()
            || ground.records().sequence() >= standing.generation().sequence();
    }

    private void join() {
        leave();
        if (aeron != null) {
            LogPorts.free(aeron, config.self());
        }
        standing.duty(GenerationState.Duty.VOTES);
        membership = new MemberRuntime(ground, beacons.peers());
        if (isFounding) {
            membership.found(CompletableFuture.runAsync(ground.records()::force,
                CredentialVerifier.thread("to-disk"))::join);
        } else {
            membership.start();
        }
        isFounding = false;
    }

    private int follow(final long nowNs) {
        if (following == null) {
            following = new StandbyRuntime(ground, beacons, aeron);
            standing.duty(GenerationState.Duty.FOLLOWS);
            isSettled = true;
        }
        final int workCount = following.doWork(nowNs);
        if (following.isLeftBehind()) {
            leave();
            supersede(standing.generation());
        }
        return workCount;
    }

    private void leave() {
        CloseHelper.quietCloseAll(decrees, following, membership);
        following = null;
        membership = null;
    }

    /** What the site must not forget is on its disk before the generation is, and that before it acts on it. */
    private void adopt(final Generation next) {
        final Roster roster = Roster.of(config, next);
        leave();
        if (standing.duty() != GenerationState.Duty.SUPERSEDED) {
            final SiteRecords records = ground.records();
            new SiteStateUpdater(records, ground.state).tell(0);
            if (next.supersedes(records.engine().epoch(), records.sequence(), records.chain())) {
                supersede(next);
            } else if (records.sequence() == 0 && roster.votes(config.member())) {
                ground.directory.markIncomplete();
            }
        }
        next.write(config.directory());
        if (ground.state.read().sequence() > 0) {
            ground.directory.markComplete();
        }
        prepare(roster, next);
        isFounding = !ground.directory.isIncomplete() && (isSettled || next.founder() == config.member());
        standing.adopt(next);
        beacons.muster().rest(System.nanoTime());
        ground.reporter.say("generation=" + next.number() + " members=" + Roster.names(roster.members()));
    }

    private void prepare(final Roster roster, final Generation generation) {
        isToVote = roster.votes(config.member());
        ground.state.figures().add(PeerStatus.GENERATION, generation::number);
        ground.state.figures().add(PeerStatus.MEMBERS, generation::members);
        final String superseded = Generation.superseded(config.directory());
        if (superseded.isEmpty()) {
            ground.directory.useLogOf(generation.number());
        } else {
            standBack(superseded);
        }
    }

    private void supersede(final Generation by) {
        final String why = "superseded by generation " + by.number() + ", which "
            + ground.roster().name(by.founder()) + " began behind sequence " + by.sequence()
            + "; this site's records, up to " + ground.records().sequence() + ", are not all of it. Start it with"
            + " --seed-from, which keeps them as evidence";
        Generation.supersede(config.directory(), why);
        standBack(why);
    }

    private void retire() {
        final String why =
            "taken off the list of sites by 'everbook replace': end this site. It comes back as a new one"
            + " does, on an empty directory";
        Generation.supersede(config.directory(), why);
        leave();
        standBack(why);
    }

    private void standBack(final String why) {
        if (standing.duty() != GenerationState.Duty.SUPERSEDED) {
            ground.state.notReady(why);
            standing.duty(GenerationState.Duty.SUPERSEDED);
            System.err.println("WARN " + why);
        }
    }
}
