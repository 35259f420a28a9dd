package io.everbook.site.lifecycle;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveCounters;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.security.AuthorisationService;
import io.everbook.journal.Platform;
import io.everbook.logging.Log;
import io.everbook.site.Halt;
import io.everbook.site.ParticipantAuthenticator;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteTimers;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.aeron.consensus.AdaptiveTimeouts;
import io.everbook.site.aeron.consensus.ConsensusMembers;
import io.everbook.site.aeron.consensus.ConsensusSessions;
import io.everbook.site.aeron.consensus.ElectionClock;
import io.everbook.site.aeron.consensus.ElectionSupervisor;
import io.everbook.site.aeron.consensus.JoinGuard;
import io.everbook.site.aeron.consensus.LeaderProbe;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.aeron.consensus.Pauses;
import io.everbook.site.aeron.driver.AcceleratedClock;
import io.everbook.site.aeron.driver.SiteDriver;
import io.everbook.site.aeron.idle.CpuPlan;
import io.everbook.site.aeron.idle.ParkingSleeper;
import io.everbook.site.aeron.idle.SocketSleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.aeron.idle.WakeupRules;
import io.everbook.site.aeron.idle.WakingIdleStrategy;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.aeron.log.LogStateRecorder;
import io.everbook.site.aeron.validation.ConsensusStream;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.DeletedLog;
import io.everbook.site.state.DiskReserve;
import io.everbook.site.state.PartThreads;
import io.everbook.site.state.SiteDirectory;
import io.everbook.site.state.SiteErrors;
import io.everbook.site.state.SiteState;
import org.agrona.ErrorHandler;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.SystemNanoClock;

import java.util.stream.Collectors;

/** Builds the Aeron contexts of a member's components, with settings that let them share two cores. */
public final class SiteContexts {
    private static final Log LOGGER = Log.of(SiteContexts.class);
    private static final int ARCHIVE_RESPONSE_STREAM = 120;
    /** Limits the replay per duty cycle, because the same thread also records the live log. */
    private static final int ARCHIVE_TURN = 1 << 16;
    /** Clients may be far away, so a NAK is repeated after 30 ms instead of 1 ms. */
    private static final String FAR = "|nak-delay=" + AcceleratedClock.driverNs(300_000);
    private static final long ARCHIVE_TIMEOUT_NS = 1_000_000_000L;
    private static final long START_TIMEOUT_NS = 10_000_000_000L;

    private final WakeupRules wakeupRules = new WakeupRules();
    private final ThreadWaker waker;
    private final ParkingSleeper archiveSleeper;
    private final Refusals unauthenticated = new Refusals("connections", LOGGER::warn);
    private final ConsensusMembers members;
    private final ConsensusSessions sessions;
    private final AdaptiveTimeouts timeouts;
    private final DeletedLog deletedLog = new DeletedLog();
    private final JoinGuard joins = new JoinGuard(SystemNanoClock.INSTANCE, this::imageTimeoutNs);
    private final LogSnapshots snapshots;
    private final SiteConfig config;
    private final SiteDirectory directory;
    private final Nomination nomination;
    private final Pauses pauses;
    private final SiteClock clock;
    private final Halt halt;
    private final SiteResources resources;
    private final SocketSleeper driverSleeper;
    private final boolean isNewGeneration;
    private volatile ElectionSupervisor supervisor;
    private volatile boolean isEnding;

    /** For the generation in force, on a driver that runs. */
    public SiteContexts(final SiteResources resources, final Nomination nomination, final Pauses pauses) {
        this.resources = resources;
        this.nomination = nomination;
        this.pauses = pauses;
        config = resources.config;
        waker = resources.waker;
        directory = resources.directory;
        isNewGeneration = resources.state.standing().generation().number() > 0 && directory.isFresh();
        clock = resources.clock;
        halt = resources.halt;
        driverSleeper = resources.driverSleeper();
        archiveSleeper = waker.add(new ParkingSleeper(waker, ThreadWaker.ARCHIVE, wakeupRules::ofArchive));
        members = new ConsensusMembers(config.member());
        sessions = new ConsensusSessions(resources.owners, resources.state::maxConnections);
        timeouts = new AdaptiveTimeouts(config.timers(), LOGGER);
        snapshots = new LogSnapshots(config.snapshots(), directory.cluster(), directory.journal());
        resources.state.figures().add("connectionsRefused", unauthenticated::count);
        resources.state.times().goBy(clock::readNs);
        resources.state.figures().addAll("", resources.state.times()::figures);
    }

    /** Marks the start of a shutdown, after which the end of a component and the errors it causes are not failures. */
    void ending() {
        isEnding = true;
    }

    /** Builds the archive's configuration and connects its Aeron client. */
    public Archive.Context archive() {
        final String host = config.self().archiveHost();
        final Aeron aeron = drivenClient("archive");
        final PartThreads threads = threads("archive");
        final IdleStrategy idle = resources.cpus.idle(CpuPlan.Role.ARCHIVE, archiveSleeper, threads::isCurrent);
        return wakeupRules.with(new Archive.Context())
            .aeron(aeron)
            .ownsAeronClient(true)
            .errorCounter(ArchiveCounters.allocate(aeron, new ExpandableArrayBuffer(),
                AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID, "Archive Errors", aeron.clientId()))
            .archiveId(aeron.clientId())
            .aeronDirectoryName(config.aeronDirectory())
            .archiveDir(directory.archive().toFile())
            .archiveFileStore(Platform.hasFileStores() ? null : new DirectorySpace(directory.archive().toFile()))
            .controlChannel("aeron:udp?term-length=64k|endpoint=" + config.self().archive())
            .replicationChannel("aeron:udp?endpoint=" + host + ":0")
            .recordingEventsEnabled(false)
            .threadingMode(ArchiveThreadingMode.SHARED)
            .idleStrategySupplier(() -> idle)
            .fileIoMaxLength(ARCHIVE_TURN)
            .segmentFileLength(Math.max(SiteDriver.TERM_LENGTH, config.logTermLength()))
            .lowStorageSpaceThreshold(DiskReserve.FLOOR_BYTES)
            .fileSyncLevel(config.durability().fileSyncLevel())
            .catalogFileSyncLevel(config.durability().fileSyncLevel())
            .authenticatorSupplier(config.clusterSecret()::authenticator)
            .authorisationServiceSupplier(config.clusterSecret()::authorisation)
            .archiveClientContext(new AeronArchive.Context()
                .controlResponseChannel("aeron:udp?endpoint=" + host + ":0")
                .credentialsSupplier(config.clusterSecret().supplier()))
            .threadFactory(threads)
            .errorHandler(errors("archive"));
    }

    /** Starts the consensus module. With a null probe, only the heartbeat timeout reveals a lost leader. */
    public ConsensusModule launchConsensusModule(final SiteState state, final LeaderProbe probe) {
        return members.launch(consensusModule(state, probe), sessions);
    }

    private ConsensusModule.Context consensusModule(final SiteState state, final LeaderProbe probe) {
        final SiteTimers timers = config.timers();
        final ConsensusModule.Context context =
            wakeupRules.with(new ConsensusModule.Context(), resources.roster().members().size());
        final Aeron aeron = drivenClient("consensus module");
        final PartThreads threads = threads("consensus module");
        final IdleStrategy idle = resources.cpus.idle(CpuPlan.Role.CONSENSUS, waker.add(
            new ParkingSleeper(waker, ThreadWaker.CONSENSUS, wakeupRules::ofConsensusModule)), threads::isCurrent);
        return context
            .aeron(aeron)
            .ownsAeronClient(true)
            .errorCounter(ClusterCounters.allocate(aeron, new ExpandableArrayBuffer(), "Cluster Errors",
                AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, context.clusterId()))
            .aeronDirectoryName(config.aeronDirectory())
            .clusterDir(directory.cluster().toFile())
            .clusterMemberId(config.member())
            .consensusStreamId(ConsensusStream.of(state.standing().generation().number()))
            .clusterMembers(resources.roster().members().stream()
                .map(SiteMember::renderForConsensus)
                .collect(Collectors.joining("|")))
            .ingressChannel(ingressChannel(config))
            .logChannel("aeron:udp?term-length=" + config.logTermLength() + "|mtu=" + SiteDriver.MTU_LENGTH)
            .replicationChannel("aeron:udp?endpoint=" + config.self().archiveHost() + ":0")
            .archiveContext(localArchive(ARCHIVE_RESPONSE_STREAM))
            .clusterClock(new ElectionClock(clock, supervisor(context, probe)::supervise))
            .random(nomination.random())
            .acceptStandbySnapshots(false)
            .appVersion(LogStateRecorder.APP_VERSION)
            .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
            .idleStrategySupplier(joins.ofConsensus(idle))
            .maxConcurrentSessions(config.engine().maxConnections())
            .sessionTimeoutNs(timers.sessionTimeoutNs())
            .leaderHeartbeatIntervalNs(timers.heartbeatIntervalNs())
            .leaderHeartbeatTimeoutNs(timers.heartbeatTimeoutNs())
            .electionTimeoutNs(timers.electionTimeoutNs())
            .electionStatusIntervalNs(timers.statusIntervalNs())
            .startupCanvassTimeoutNs(timers.canvassTimeoutNs())
            .fileSyncLevel(config.durability().fileSyncLevel())
            .authenticatorSupplier(() -> new ParticipantAuthenticator(config.participants(), config.clusterSecret(),
                state, unauthenticated, sessions.sourceTracker(), CredentialVerifier.thread("logons"))
                .members(resources.roster().members()))
            .authorisationServiceSupplier(() -> AuthorisationService.DENY_ALL)
            .terminationHook(this::terminated)
            .threadFactory(threads)
            .errorHandler(errors("consensus module"));
    }

    long logEnd() {
        return members.logEnd();
    }

    /** The channel on which members receive commands, without its endpoint. */
    static String ingressChannel(final SiteConfig config) {
        return "aeron:udp?term-length=1m" + (config.standbys().sites().isEmpty() ? "" : FAR);
    }

    private ElectionSupervisor supervisor(final ConsensusModule.Context context, final LeaderProbe probe) {
        final ElectionSupervisor elections =
            new ElectionSupervisor(clock, nomination, members, sessions, timeouts, pauses, snapshots, context);
        elections.stopAt(resources.parts.stopPoints());
        elections.connect(probe, resources.peers::roundTripNs, waker::hastenElection);
        if (isNewGeneration) {
            elections.founds();
        }
        supervisor = elections;
        return elections;
    }

    private long imageTimeoutNs() {
        return supervisor == null ? Long.MAX_VALUE : supervisor.imageTimeoutNs();
    }

    /** Builds the configuration of the container that runs the service. */
    public ClusteredServiceContainer.Context container(final ClusteredService service) {
        final PartThreads threads = threads("service container");
        final IdleStrategy idle = resources.cpus.idle(CpuPlan.Role.SERVICE, waker.add(new ParkingSleeper(
            waker, ThreadWaker.SERVICE, () -> wakeupRules.ofService(resources.state.isWorkDue())
            | (resources.state.isAwaited() ? ThreadWaker.APPLICATION : 0))), threads::isCurrent);
        return new ClusteredServiceContainer.Context()
            .aeronDirectoryName(config.aeronDirectory())
            .aeron(serviceClient())
            .ownsAeronClient(true)
            .clusterDir(directory.cluster().toFile())
            .archiveContext(localArchive(ARCHIVE_RESPONSE_STREAM + 1))
            .idleStrategySupplier(joins.ofService(idle))
            .clusteredService(service)
            .appVersion(LogStateRecorder.APP_VERSION)
            .terminationHook(this::terminated)
            .threadFactory(threads)
            .errorHandler(errors("service container"));
    }

    /** Like the one the container would make, but that a new log is noticed at once instead of in 16 ms. */
    private Aeron serviceClient() {
        return Aeron.connect(client("service")
            .idleStrategy(waker.add(new ParkingSleeper(waker, ThreadWaker.CLIENT, () -> ThreadWaker.SERVICE))));
    }

    /** For one thread, whose duty cycle drives it. */
    private Aeron drivenClient(final String name) {
        return Aeron.connect(client(name).useConductorAgentInvoker(true).clientLock(NoOpLock.INSTANCE));
    }

    private Aeron.Context client(final String name) {
        return new Aeron.Context()
            .aeronDirectoryName(config.aeronDirectory())
            .clientName(name)
            .awaitingIdleStrategy(new WakingIdleStrategy(driverSleeper, archiveSleeper))
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
            .errorHandler(errors(name));
    }

    AeronArchive.Context watchArchive() {
        return localArchive(ARCHIVE_RESPONSE_STREAM + 2).messageTimeoutNs(ARCHIVE_TIMEOUT_NS);
    }

    /** Builds an archive client's context for a caller without an Aeron client. */
    AeronArchive.Context startArchive() {
        return localArchive(ARCHIVE_RESPONSE_STREAM + 3)
            .aeronDirectoryName(config.aeronDirectory())
            .messageTimeoutNs(START_TIMEOUT_NS);
    }

    private AeronArchive.Context localArchive(final int responseStream) {
        return new AeronArchive.Context()
            .controlRequestChannel(CommonContext.IPC_CHANNEL)
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
            .controlResponseChannel(CommonContext.IPC_CHANNEL)
            .controlResponseStreamId(responseStream)
            .idleStrategy(new WakingIdleStrategy(driverSleeper, archiveSleeper))
            .credentialsSupplier(config.clusterSecret().supplier());
    }

    private PartThreads threads(final String part) {
        return new PartThreads(() -> unlessEnding(() -> resources.partEnded(part)));
    }

    private ErrorHandler errors(final String part) {
        final SiteErrors errors = new SiteErrors(part, LOGGER, halt, deletedLog);
        return error -> unlessEnding(() -> errors.onError(error));
    }

    private void terminated() {
        unlessEnding(resources::terminated);
    }

    private void unlessEnding(final Runnable deed) {
        if (!isEnding) {
            deed.run();
        }
    }

    /** The timeouts in force. */
    AdaptiveTimeouts fit() {
        return timeouts;
    }

    /** The log's snapshots that this site takes. */
    LogSnapshots snapshots() {
        return snapshots;
    }

    /** The purged range of the log, with which the error handlers classify errors. */
    DeletedLog deletedLog() {
        return deletedLog;
    }
}
