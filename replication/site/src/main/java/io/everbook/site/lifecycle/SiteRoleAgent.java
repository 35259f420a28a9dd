package io.everbook.site.lifecycle;

import io.aeron.Aeron;
import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.Agreement;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.InquiryClient;
import io.everbook.site.aeron.idle.ParkingSleeper;
import io.everbook.site.aeron.idle.Sleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.generation.BackupMarker;
import io.everbook.site.generation.DrillMarker;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.journal.LocalJournal;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.GenerationState;
import io.everbook.site.protocol.Ports;
import io.everbook.site.protocol.ProtocolSettings;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.site.recovery.PeerSurvey;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.DirectoryDisk;
import io.everbook.site.state.FailureLog;
import io.everbook.site.state.Seed;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Connects the {@link SiteProtocol} to a real site and polls it: first on the thread that starts the site, then on the
 * protocol thread, which also applies a standby's records.
 */
public final class SiteRoleAgent implements AutoCloseable {
    private static final Log LOGGER = Log.of(SiteRoleAgent.class);
    private static final long URGENT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SiteResources site;
    private final SiteConfig config;
    private final GenerationState shared;
    private Aeron aeron;
    private LocalJournal journal;
    private volatile ClusterLog log;
    private SiteProtocol protocol;
    private AutoCloseable beacons;
    private Thread thread;
    private long steppedNs = System.nanoTime() - STEP_NS;
    private long statusNs = steppedNs - STATUS_NS;
    private volatile PromotionBlocker blocker = PromotionBlocker.EMPTY;

    /** Starts nothing yet. */
    public SiteRoleAgent(final SiteResources site) {
        this.site = site;
        config = site.config;
        shared = site.state.standing();
    }

    /** Waits until the site votes, follows as a standby, or knows that it may do neither. True for a standby. */
    public boolean start() {
        assemble();
        final boolean wasRemoved = shared.state() == SiteProtocol.State.REMOVED;
        while (!shared.state().votes() && !shared.state().isFinal() && shared.state() != SiteProtocol.State.STANDBY) {
            if (site.isClosing()) {
                return false;
            }
            if (step() == 0) {
                LockSupport.parkNanos(URGENT_NS);
            }
        }
        if (!wasRemoved && shared.state() == SiteProtocol.State.REMOVED) {
            throw new EverbookException(PeerSurvey.removed(config));
        }
        final boolean isStandby = shared.state() == SiteProtocol.State.STANDBY;
        thread = new Thread(this::run, "protocol-" + config.member());
        thread.start();
        return isStandby;
    }

    /** Null unless the site is a member. */
    public MemberRuntime membership() {
        return log == null ? null : log.member();
    }

    @Override
    public void close() {
        if (thread != null && thread != Thread.currentThread()) {
            LockSupport.unpark(thread);
            CloseHelper.quietClose(thread::join);
        }
        if (thread != null && !site.halt.hasFailed()) {
            CloseHelper.quietClose(protocol::onStop);
        }
        CloseHelper.quietCloseAll(beacons, journal);
        if (membership() != null) {
            membership().leave();
        }
        CloseHelper.quietCloseAll(log == null ? null : log::close, aeron);
    }

    private void assemble() {
        aeron = InquiryClient.connectUnattended(config.aeronDirectory(), "protocol", site.halt);
        journal = openJournal();
        log = new ClusterLog(site, aeron, site.peers, journal);
        final ProtocolSettings settings = new ProtocolSettings(config.member(),
            config.members().stream().map(SiteMember::id).toList(), Agreement.hash(config.agreement()),
            this::preferredSources, config.acceptsLostTail(), config.standbys().coldOutage(),
            config.initialLogicVersion() > 1, Seed.read(config.directory()).generation(),
            config.directory().toString());
        final Ports ports = new Ports(new ProtocolClock(site.clock),
            new DirectoryDisk(site.directory, config.directory(), config.durability()), journal, log, config.known(),
            new ProtocolReporter(site, journal));
        protocol = new SiteProtocol(settings, ports, shared, site.peers, System.nanoTime());
        final StatusMetrics metrics = site.state.figures();
        metrics.add(PeerStatus.PROTOCOL, () -> 1);
        metrics.add(PeerStatus.GENERATION, () -> shared.generation().number());
        metrics.add(PeerStatus.MEMBERS, () -> shared.generation().members());
        metrics.add(PeerStatus.OBSTACLE, () -> blocker.ordinal());
        metrics.add("clockAheadUs", () -> TimeUnit.NANOSECONDS.toMicros(shared.clockAheadNs()));
        metrics.add(PeerStatus.DESIGNATED_STANDBY, shared::designatedStandby);
        metrics.add(PeerStatus.PROVEN, () -> DrillMarker.readMs(config.directory()));
        metrics.add(PeerStatus.BACKUP_MS, () -> BackupMarker.read(config.directory()).timeMs());
        metrics.add(PeerStatus.BACKUP_SEQUENCE, () -> BackupMarker.read(config.directory()).sequence());
        site.answer();
        beacons = Beacons.start(site, protocol, site.peers);
    }

    /** A damaged journal halts the site with a failure report, as it does when the service finds the damage. */
    private LocalJournal openJournal() {
        try {
            return new LocalJournal(site, aeron);
        } catch (final EverbookException ex) {
            new FailureLog(site.directory.failures(), LOGGER).record("start", 0, 0, ex);
            site.halt.halt(1, ex);
            throw ex;
        }
    }

    private List<Integer> preferredSources() {
        return config.standbys().sources().stream().flatMap(name -> config.known().list().find(name).stream())
            .map(SiteMember::id).toList();
    }

    private void run() {
        final Sleeper idle = site.waker.add(new ParkingSleeper(site.waker, ThreadWaker.DUTIES, () -> 0));
        try {
            while (!site.isClosing()) {
                final int workCount = step();
                if (workCount == 0 && protocol.isUrgent()) {
                    LockSupport.parkNanos(URGENT_NS);
                } else {
                    idle.idle(workCount);
                }
            }
        } catch (final Throwable ex) {
            try {
                new FailureLog(site.directory.failures(), LOGGER)
                    .record("its duty cycle", site.state.read().sequence(), site.state.logPosition(), ex);
            } finally {
                site.halt.halt(1, ex);
            }
        }
    }

    private int step() {
        site.halt.check();
        final int workCount = journal.poll(System.nanoTime());
        final long nowNs = System.nanoTime();
        if (nowNs - steppedNs >= (protocol.isUrgent() ? URGENT_NS : STEP_NS)) {
            steppedNs = nowNs;
            final Beacon before = protocol.beacon();
            protocol.poll(nowNs);
            if (protocol.beacon().isNewsAfter(before)) {
                site.waker.ring(null, ThreadWaker.REPLICATION);
            }
        }
        if (nowNs - statusNs >= STATUS_NS) {
            statusNs = nowNs;
            blocker = protocol.obstacle();
        }
        return workCount;
    }
}
