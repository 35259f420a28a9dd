package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.StopCatchupDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.logging.Log;
import io.everbook.site.Deadline;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteConfigTest;
import io.everbook.site.SiteTimers;
import io.everbook.site.SnapshotRule;
import io.everbook.site.aeron.driver.AcceleratedClock;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.state.CounterIds;
import io.everbook.site.state.Roster;
import io.everbook.testing.FreePorts;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A real consensus module as member 0, with its driver and archive. The test plays members 1 and 2 on loopback.
 */
final class ScriptedCluster implements AutoCloseable {
    private static final int PORTS = 6;

    /** The first commit position that member 1 was sent in each term. */
    final Map<Long, Long> firstCommits = new HashMap<>();
    final Map<Long, Long> highestCommits = new HashMap<>();
    /** The latest position that member 1 was sent as a leader in each term. */
    final Map<Long, Long> acknowledged = new HashMap<>();
    /** The term of the module's log in its latest canvass. */
    long canvassedTerm;
    /** The last term that the module had accepted in that canvass. */
    long canvassedAfterTerm = -1;
    /** Whether member 1 was told to end its catch-up. */
    boolean isCatchupStopped;
    final ConsensusModule.Context context = new ConsensusModule.Context();
    final Aeron aeron;
    /** Null without a site's guards. */
    Nomination nomination;

    private final int basePort = FreePorts.reserve(3 * PORTS);
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Publication toModule;
    private final Subscription fromModule;
    private final Subscription log;
    private volatile long pauseEndNs = System.nanoTime();
    private long ballot = -1;
    private long logEnd;
    private int commitMessages;
    private Boolean vote;

    /** Starts the module with a site's guards, or as Aeron ships it. */
    ScriptedCluster(final Path directory, final boolean isGuarded) {
        this(directory, isGuarded, Map.of());
    }

    ScriptedCluster(final Path directory, final boolean isGuarded, final Map<String, Long> timers) {
        final String driver = directory.resolve("driver").toString();
        parts.push(MediaDriver.launch(AcceleratedClock.give(new MediaDriver.Context(), SiteTimers.of(Map.of()))
            .imageLivenessTimeoutNs(AcceleratedClock.driverNs(TimeUnit.SECONDS.toNanos(10)))
            .aeronDirectoryName(driver).threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true)
            .ipcTermBufferLength(1 << 16).publicationTermBufferLength(1 << 16).errorHandler(errors::add)));
        parts.push(Archive.launch(new Archive.Context().aeronDirectoryName(driver).segmentFileLength(1 << 16)
            .archiveDir(directory.resolve("archive").toFile()).threadingMode(ArchiveThreadingMode.SHARED)
            .controlChannel(channel(0, 4)).replicationChannel(channel(0, 5)).errorHandler(errors::add)));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver));
        parts.push(aeron);
        fromModule = aeron.addSubscription(channel(1, 1), context.consensusStreamId());
        log = aeron.addSubscription(channel(1, 2), context.logStreamId());
        context.aeronDirectoryName(driver).clusterDir(directory.resolve("cluster").toFile()).clusterMemberId(0)
            .clusterMembers(IntStream.range(0, 3).mapToObj(this::member).collect(Collectors.joining("|")))
            .ingressChannel("aeron:udp").logChannel("aeron:udp?term-length=64k").replicationChannel(channel(0, 5))
            .electionStatusIntervalNs(TimeUnit.MILLISECONDS.toNanos(10))
            .threadFactory(Thread::new).terminationHook(() -> { }).errorHandler(errors::add);
        final ConsensusModule module =
            isGuarded ? launchGuarded(directory, SiteTimers.of(timers).widened(5)) : ConsensusModule.launch(context);
        parts.push(ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context().aeronDirectoryName(driver)
            .clusterDir(context.clusterDir()).clusteredService(idleService())
            .terminationHook(() -> { }).errorHandler(errors::add)));
        parts.push(module);
        toModule = aeron.addPublication(channel(0, 1), context.consensusStreamId());
        await(ElectionState.CANVASS);
    }

    private ConsensusModule launchGuarded(final Path directory, final SiteTimers timers) {
        final SiteConfig config = SiteConfigTest.load("site.dir", directory.toString());
        final ConsensusMembers members = new ConsensusMembers(0);
        final ConsensusSessions sessions = new ConsensusSessions(new ConnectionOwners(), () -> 0);
        nomination = new Nomination(Roster.of(config), timers, () -> -1);
        final SiteClock clock = new SiteClock();
        final ElectionSupervisor supervisor = new ElectionSupervisor(clock, nomination, members, sessions,
            new AdaptiveTimeouts(timers, Log.to(System.err)), new Pauses(),
            new LogSnapshots(new SnapshotRule(0, 2), context.clusterDir().toPath(), directory), context);
        return members.launch(context.clusterClock(new ElectionClock(clock, () -> {
            for (final long endNs = pauseEndNs; System.nanoTime() - endNs < 0;) {
                LockSupport.parkNanos(endNs - System.nanoTime());
            }
            supervisor.supervise();
        })), sessions);
    }

    /** Stops the thread of a guarded module, while its driver goes on receiving. */
    void pause(final long durationNs) {
        pauseEndNs = System.nanoTime() + durationNs;
    }

    private static ClusteredService idleService() {
        return (ClusteredService) Proxy.newProxyInstance(ClusteredService.class.getClassLoader(),
            new Class<?>[] {ClusteredService.class}, (proxy, method, arguments) -> 0);
    }

    /** Both peers vote for the module, reporting this log. Returns the term, once the module has announced it. */
    long elect(final long logTerm, final long position) {
        final long before = ballot;
        await("a ballot won", () -> {
            for (int peer = 1; peer <= 2; peer++) {
                if (state() == ElectionState.CANVASS) {
                    canvass(peer, -1, 0);
                } else if (ballot > before && state() == ElectionState.CANDIDATE_BALLOT) {
                    send(new VoteEncoder().wrapAndApplyHeader(out, 0, header).candidateTermId(ballot)
                        .logLeadershipTermId(logTerm).logPosition(position).candidateMemberId(0)
                        .followerMemberId(peer).vote(BooleanType.TRUE).limit());
                }
            }
            return ballot > before && firstCommits.containsKey(ballot);
        });
        return ballot;
    }

    /** Member 1 joins the term but does not acknowledge its first record. Returns the end of that record. */
    long join(final long term, final long position) {
        await("the term's first record", () -> {
            append(term, position);
            return logEnd > position
                && CounterIds.ofType(aeron.countersReader(), RecordingPos.RECORDING_POSITION_TYPE_ID)
                .anyMatch(id -> aeron.countersReader().getCounterValue(id) == logEnd);
        });
        return logEnd;
    }

    /** Ends the module's leadership. */
    void depose() {
        commit(ballot + 1, 0);
        await(ElectionState.CANVASS);
    }

    void canvass(final int peer, final long logTerm, final long position) {
        send(new CanvassPositionEncoder().wrapAndApplyHeader(out, 0, header).logLeadershipTermId(logTerm)
            .logPosition(position).leadershipTermId(logTerm).followerMemberId(peer)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION).limit());
    }

    void append(final long term, final long position) {
        append(term, position, (short) 0);
    }

    void append(final long term, final long position, final short flags) {
        send(new AppendPositionEncoder().wrapAndApplyHeader(out, 0, header).leadershipTermId(term)
            .logPosition(position).followerMemberId(1).flags(flags).limit());
    }

    void commit(final long term, final long position) {
        send(new CommitPositionEncoder().wrapAndApplyHeader(out, 0, header).leadershipTermId(term)
            .logPosition(position).leaderMemberId(1).limit());
    }

    /** Lets the module request votes, and returns the term of its ballot. */
    long nominate() {
        final long before = ballot;
        await("a ballot", () -> {
            if (state() == ElectionState.CANVASS) {
                canvass(1, -1, 0);
                canvass(2, -1, 0);
            }
            return ballot > before;
        });
        return ballot;
    }

    void vote(final int peer, final boolean isGranted) {
        send(new VoteEncoder().wrapAndApplyHeader(out, 0, header).candidateTermId(ballot).logLeadershipTermId(-1)
            .logPosition(0).candidateMemberId(0).followerMemberId(peer)
            .vote(isGranted ? BooleanType.TRUE : BooleanType.FALSE).limit());
    }

    long storedTerm() {
        return context.nodeStateFile().candidateTerm().candidateTermId();
    }

    /** Member 2 asks for a vote, with the same log as the module. */
    void requestVote(final long term) {
        send(new RequestVoteEncoder().wrapAndApplyHeader(out, 0, header).logLeadershipTermId(ballot)
            .logPosition(logEnd).candidateTermId(term).candidateMemberId(2)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION).limit());
    }

    /** Returns the module's vote for member 1 with the given log. */
    boolean votesFor(final long term, final long logTerm, final long position) {
        vote = null;
        send(new RequestVoteEncoder().wrapAndApplyHeader(out, 0, header).logLeadershipTermId(logTerm)
            .logPosition(position).candidateTermId(term).candidateMemberId(1)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION).limit());
        await("a vote", () -> vote != null);
        return vote;
    }

    /** Member 1 announces a term that begins at the end of the module's log, with nothing committed. */
    void announce(final long term) {
        announce(term, ballot, logEnd, 0);
    }

    /** Member 1 announces a term that follows the given term of the module's log at a position. */
    void announce(final long term, final long logTerm, final long base, final long committed) {
        announce(term, logTerm, base, committed, base);
    }

    /** The same for a term whose log has already grown. */
    void announce(final long term, final long logTerm, final long base, final long committed, final long end) {
        send(new NewLeadershipTermEncoder().wrapAndApplyHeader(out, 0, header).logLeadershipTermId(logTerm)
            .nextLeadershipTermId(term).nextTermBaseLogPosition(base).nextLogPosition(Aeron.NULL_VALUE)
            .leadershipTermId(term).termBaseLogPosition(base).logPosition(end).commitPosition(committed)
            .leaderMemberId(1).logSessionId(1).appVersion(context.appVersion()).isStartup(BooleanType.FALSE).limit());
    }

    /** They are a heartbeat interval apart, so the module has read what it was sent before. */
    void awaitTwoCommitMessages() {
        final int before = commitMessages;
        await("two commit messages", () -> commitMessages >= before + 2);
    }

    long committed() {
        return context.commitPositionCounter().get();
    }

    ElectionState state() {
        return ElectionState.get(context.electionStateCounter());
    }

    void await(final ElectionState state) {
        await(state.name(), () -> state() == state);
    }

    void await(final String what, final BooleanSupplier condition) {
        Deadline.await(30, () -> what + "; state " + state() + ", errors " + errors, () -> {
            fromModule.poll((buffer, offset, length, frame) -> receive(buffer, offset), 100);
            log.poll((buffer, offset, length, frame) -> logEnd = frame.position(), 100);
            return condition.getAsBoolean();
        });
    }

    private void receive(final DirectBuffer buffer, final int offset) {
        final MessageHeaderDecoder in = new MessageHeaderDecoder().wrap(buffer, offset);
        if (in.templateId() == RequestVoteDecoder.TEMPLATE_ID) {
            ballot = new RequestVoteDecoder().wrapAndApplyHeader(buffer, offset, in).candidateTermId();
        } else if (in.templateId() == CommitPositionDecoder.TEMPLATE_ID) {
            final CommitPositionDecoder commit = new CommitPositionDecoder().wrapAndApplyHeader(buffer, offset, in);
            firstCommits.putIfAbsent(commit.leadershipTermId(), commit.logPosition());
            highestCommits.merge(commit.leadershipTermId(), commit.logPosition(), Math::max);
            commitMessages++;
        } else if (in.templateId() == VoteDecoder.TEMPLATE_ID) {
            vote = new VoteDecoder().wrapAndApplyHeader(buffer, offset, in).vote() == BooleanType.TRUE;
        } else if (in.templateId() == CanvassPositionDecoder.TEMPLATE_ID) {
            final CanvassPositionDecoder canvass = new CanvassPositionDecoder().wrapAndApplyHeader(buffer, offset, in);
            canvassedTerm = canvass.logLeadershipTermId();
            canvassedAfterTerm = canvass.leadershipTermId();
        } else if (in.templateId() == AppendPositionDecoder.TEMPLATE_ID) {
            final AppendPositionDecoder append = new AppendPositionDecoder().wrapAndApplyHeader(buffer, offset, in);
            acknowledged.put(append.leadershipTermId(), append.logPosition());
        } else if (in.templateId() == StopCatchupDecoder.TEMPLATE_ID) {
            isCatchupStopped = true;
        }
    }

    private void send(final int length) {
        await("room to send", () -> toModule.offer(out, 0, length) > 0);
    }

    private String member(final int id) {
        return id + IntStream.range(0, 5).mapToObj(port -> "," + endpoint(id, port)).collect(Collectors.joining());
    }

    private String channel(final int member, final int port) {
        return "aeron:udp?endpoint=" + endpoint(member, port);
    }

    private String endpoint(final int member, final int port) {
        return "127.0.0.1:" + (basePort + member * PORTS + port);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(parts);
    }
}
