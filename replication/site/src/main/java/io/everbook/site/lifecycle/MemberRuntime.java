package io.everbook.site.lifecycle;

import io.aeron.AeronCounters;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.everbook.logging.Log;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteDurability;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteService;
import io.everbook.site.access.Keyring;
import io.everbook.site.aeron.consensus.LeaderProbe;
import io.everbook.site.aeron.consensus.LogWarmUp;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.aeron.consensus.Pauses;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.aeron.log.ArchiveTail;
import io.everbook.site.aeron.log.ServiceSnapshot;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.health.DivergenceWatch;
import io.everbook.site.health.ServiceWatch;
import io.everbook.site.health.SiteWatch;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.Ports;
import io.everbook.site.recovery.LogSeed;
import io.everbook.site.service.ClusterSide;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.CounterIds;
import io.everbook.site.state.ErrorLogs;
import io.everbook.site.state.FailureLog;
import io.everbook.site.state.LogExtent;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.Roster;
import io.everbook.site.state.Seed;
import io.everbook.site.state.SiteDirectory;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingIdleStrategy;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The components of a member in one generation: archive, watch, consensus module and clustered service.
 *
 * <p>The archive and the watch start first, and the consensus module only after the member is admitted. On shutdown the
 * consensus module closes before the driver, so the other members learn at once that their leader has left and need not
 * wait for a timeout.
 */
public final class MemberRuntime implements AutoCloseable {
    private static final Log LOGGER = Log.of(MemberRuntime.class);
    private static final long GONE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Set<Integer> OWN_COUNTERS = Set.of(AeronCounters.ARCHIVE_CONTROL_SESSIONS_TYPE_ID,
        AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, AeronCounters.CLUSTER_RECOVERY_STATE_TYPE_ID);

    private final Pauses pauses = new Pauses();
    /** The election begins when the service has started, and needs what is taken from the launched module. */
    private final CompletableFuture<Void> launched = new CompletableFuture<>();
    private final SiteResources resources;
    private final SiteConfig config;
    private final SiteState state;
    private final SiteDirectory directory;
    private final Generation generation;
    private final Roster roster;
    private final RoleProbe probe;
    private final LeaderMoves moves;
    private final Nomination nomination;
    private final SiteContexts contexts;
    private final ServiceWatch service;
    private AgentRunner serviceRunner;
    private Archive archive;
    private InitialReadiness standIn;
    private LeaderProbe leaderProbe;
    private ConsensusModule consensusModule;
    private ClusteredServiceContainer container;

    private final class Divergence implements DivergenceWatch.Complaint {
        @Override
        public void about(final String what) {
            LOGGER.warn("another site has diverged: " + what);
        }

        @Override
        public void outvoted() {
            SyncedFile.write(directory.differs(), state.read().sequence() + "\n");
        }
    }

    MemberRuntime(final SiteResources resources) {
        this.resources = resources;
        config = resources.config;
        state = resources.state;
        directory = resources.directory;
        generation = state.standing().generation();
        roster = resources.roster();
        probe = new RoleProbe(resources.counters());
        moves = new LeaderMoves(resources.clock, resources.waker::hastenWatch);
        nomination = new Nomination(roster, config.timers(), state::leader);
        contexts = new SiteContexts(resources, nomination, pauses);
        service = new ServiceWatch(state, resources.counters(), contexts.fit(), nomination, roster.peers().isEmpty());
    }

    /** Starts the components that do not depend on other sites. */
    void start() {
        awaitTheLastOnesEnd();
        launchArchive();
        state.log(logExtent());
        startWatch();
        LogWarmUp.run(config);
    }

    /**
     * Starts a member that has just seen its generation begin. Clients are waiting and no survey is needed, so the
     * watch starts later.
     *
     * @param secure returns once the records before the generation, which its log will not have, are on the disk.
     */
    void found(final Runnable secure) {
        awaitTheLastOnesEnd();
        state.log(LogExtent.NOTHING);
        nomination.founds();
        ParallelSteps.run(() -> voteAfter(secure), this::launchArchive);
        resources.answer();
        standIn = new InitialReadiness(state);
    }

    /** Takes part in the log, after {@link #start}. */
    void join() {
        Seed.markUsed(config.directory());
        vote();
        allocateErrorLogs();
    }

    /** Called in every step of the protocol while the site votes. */
    void poll(final Ports.Candidacy candidacy) {
        adaptToDistance();
        nomination.hold(candidacy == Ports.Candidacy.NEVER);
        nomination.defer(candidacy == Ports.Candidacy.LAST);
        if (standIn != null && standIn.poll(probe.isSettled())) {
            standIn = null;
            allocateErrorLogs();
            startWatch();
        }
    }

    private void adaptToDistance() {
        long longestNs = 0;
        for (int i = 0; i < roster.members().size(); i++) {
            longestNs = Math.max(longestNs, resources.peers.roundTripNs(roster.members().get(i).id()));
        }
        contexts.fit().onRoundTrip(longestNs);
    }

    /** The service may not know the leader: it may be replaying an earlier term, or have skipped this term's start. */
    int leader() {
        return probe.isSettled() ? nomination.leader() : Beacon.NONE;
    }

    /** An upper bound for the end of the log. */
    long logEnd() {
        final long end = contexts.logEnd();
        return end < 0 ? state.logEndAtStart() : end;
    }

    /** The longest failover outage that the timers in force promise. */
    public long promisedGapNs() {
        return contexts.fit().inForce().promisedGapNs();
    }

    /** The process is about to end, and its driver with it. */
    void leave() {
        CloseHelper.quietClose(serviceRunner);
        // A failed service must still be unwound by its error handler.
        if (!resources.halt.hasFailed()) {
            contexts.ending();
        }
        CloseHelper.quietClose(consensusModule);
        if (consensusModule != null && roster.members().size() > 1) {
            LockSupport.parkNanos(config.timers().leaveNs());
        }
    }

    @Override
    public void close() {
        contexts.ending();
        ParallelSteps.run(this::closeArchiveBehindItsUsers, () -> CloseHelper.quietCloseAll(container, serviceRunner));
        CloseHelper.close(leaderProbe);
        state.figures().replace("probeReaches", Map.of());
        resources.waker.remove(ThreadWaker.OF_MEMBERS);
        state.leftItsLog();
    }

    private void closeArchiveBehindItsUsers() {
        ParallelSteps.run(() -> CloseHelper.quietClose(consensusModule),
            () -> CloseHelper.quietClose(() -> resources.watch(null)));
        CloseHelper.quietClose(archive);
    }

    private void launchArchive() {
        archive = ArchiveTail.launch(directory.archive(), contexts::archive, this::onLastFragmentCut);
    }

    private void startWatch() {
        resources.watch(
            new SiteWatch(config, state, moves, nomination, pauses,
                new SiteWatch.Monitored(contexts.watchArchive(), contexts.snapshots(),
                    contexts.fit(), contexts.deletedLog(), resources.peers, service), resources.halt));
        resources.answer();
    }

    /** The driver frees the counters of closed parts a moment later, and new ones would take them for their own. */
    private void awaitTheLastOnesEnd() {
        final long startNs = System.nanoTime();
        do {
            LockSupport.parkNanos(POLL_NS);
        } while (System.nanoTime() - startNs < GONE_NS
            && OWN_COUNTERS.stream().anyMatch(type -> CounterIds.ofType(resources.counters(), type).count() > 0));
    }

    private void onLastFragmentCut() {
        if (directory.rebootedWithoutStop()) {
            directory.markIncomplete();
        }
    }

    /** Returns the extent of the log, after copying it from the seed peer if necessary. */
    private LogExtent logExtent() {
        final Seed seed = Seed.read(config.directory()).in(generation);
        if (seed.logStart() > 0 && seed.logEnd() > 0 && directory.isFresh()) {
            copyLog(seed.peer(), seed.logEnd());
        } else if (directory.isFresh()) {
            return LogExtent.NOTHING;
        }
        return recordedExtent();
    }

    /**
     * Copies the log into an empty member that waits for its admission. The source is recorded last, so that a start
     * after an interrupted copy chooses again.
     */
    void seedFrom(final PeerStatus leader) {
        state.keyring(Keyring.UNKNOWN);
        copyLog(leader.name(), leader.commitPosition());
        Seed.of(leader).write(config.directory());
        state.log(recordedExtent());
    }

    private void copyLog(final String peer, final long toPosition) {
        resources.reporter.log("role=STARTING copying the log of " + peer);
        LogSeed.copy(config, SiteMember.find(config.sites(), peer), contexts::startArchive, toPosition);
    }

    private LogExtent recordedExtent() {
        try (AeronArchive session = AeronArchive.connect(contexts.startArchive())) {
            return LogExtent.of(session);
        }
    }

    private void voteAfter(final Runnable secure) {
        secure.run();
        vote();
    }

    private void vote() {
        directory.markRunning();
        IoUtil.deleteIfExists(directory.differs().toFile());
        directory.markSynced(config.durability() == SiteDurability.DISK_QUORUM);
        IoUtil.ensureDirectoryExists(directory.cluster().toFile(), "cluster");
        ParallelSteps.run(this::launchConsensusModule, () -> container = ClusteredServiceContainer.launch(
            contexts.container(resources.parts.services().apply(service())).isRespondingService(false)));
    }

    private void launchConsensusModule() {
        try {
            leaderProbe = new LeaderProbe(
                roster, contexts.fit()::inForce, () -> resources.waker.ring(null, ThreadWaker.CONSENSUS), LOGGER);
            state.figures().addAll("probeReaches", leaderProbe::reached);
            adaptToDistance();
            consensusModule = contexts.launchConsensusModule(state, leaderProbe);
            service.connect(leaderProbe);
            serviceRunner = new AgentRunner(
                new SleepingIdleStrategy(ServiceWatch.TICK_NS), resources.errors("service watch"), null, service);
            AgentRunner.startOnThread(serviceRunner);
        } finally {
            launched.complete(null);
        }
    }

    private void allocateErrorLogs() {
        ErrorLogs.allocate(
            archive.context().archiveMarkFile().errorBuffer(),
            consensusModule.context().clusterMarkFile().errorBuffer(),
            container.context().clusterMarkFile().errorBuffer());
    }

    private SiteService service() {
        final ServiceSnapshot beginning =
            generation.number() == 0 ? null : ServiceSnapshot.at(generation.sequence(), generation.chain());
        return new SiteService(
            snapshot -> {
                launched.join();
                return resources.records(snapshot == null ? beginning : snapshot);
            },
            state,
            resources.parts.stopPoints(),
            new FailureLog(directory.failures(), LOGGER),
            new DivergenceWatch(config.divergenceIntervalNs(), roster, new Divergence(),
                Seed.read(config.directory()).in(generation)),
            contexts.snapshots(),
            moves,
            ClusterSide.of(SiteContexts.ingressChannel(config), config.self().ingress(), state.clients()),
            resources.halt);
    }
}
