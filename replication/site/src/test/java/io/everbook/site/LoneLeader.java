package io.everbook.site;

import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.everbook.api.Command;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.logging.Log;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteReportEncoder;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.health.DivergenceWatch;
import io.everbook.site.service.ClusterSide;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.service.SiteRecords;
import io.everbook.site.state.FailureLog;
import io.everbook.site.state.Roster;
import io.everbook.site.state.Seed;
import io.everbook.site.state.SiteDirectory;
import io.everbook.site.state.SiteParts;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A leader with a real engine and journal, and no cluster around it: the test is the log.
 */
public final class LoneLeader implements AutoCloseable {
    private static final long CONNECTION = 7;

    /** What it sent, by message. */
    public final List<byte[]> egress = new ArrayList<>();
    /** Until when it had timers set. */
    public final List<Long> timers = new ArrayList<>();
    /** By which ids, as {@link #timers}. */
    public final List<Long> timerIds = new ArrayList<>();
    /** The exit statuses with which it halted. */
    public final List<Integer> halts = new ArrayList<>();
    private final SiteDirectory files;
    private final SiteService service;
    private final ClientSession client;
    private String moduleError;
    private long terms;
    private long time;
    private long position;

    /**
     * Starts a new exchange: the log has brought a term, the site's connection and first report, which selects the
     * newest logic version, and the connection of a participant.
     *
     * @param directory of the site.
     * @param participant that is connected.
     * @param stopPoints reached on the way.
     */
    public LoneLeader(final Path directory, final int participant, final StopPoints stopPoints) {
        this(directory, participant, stopPoints, MatchingEngine.LOGIC_VERSION);
    }

    LoneLeader(final Path directory, final int participant, final StopPoints stopPoints, final int logicVersion) {
        final SiteConfig config = new SiteConfig().name("solo").directory(directory).clusterSecret("alone")
            .members(SiteMember.parseAll("solo=0@127.0.0.1:9000")).participant(1, Participants.digest("operator"))
            .aeronDirectory(directory + "-driver").conclude();
        files = SiteDirectory.open(config.directory());
        final SiteParts parts = SiteParts.real(stopPoints, halts::add, System.out);
        final SiteState state = new SiteState();
        service = new SiteService(
            snapshot -> SiteRecords.open(config, files, parts, state, snapshot), state, stopPoints,
            new FailureLog(directory, Log.to(System.err)),
            new DivergenceWatch(config.divergenceIntervalNs(), Roster.of(config), what -> { }, Seed.NONE),
            // Without snapshots by the clock, the only timers are those of the engine.
            new LogSnapshots(new SnapshotRule(0, 2), files.cluster(), files.journal()),
            new LeaderMoves(new SiteClock(), () -> { }),
            new ClusterSide(cluster -> () -> position, cluster -> this::sent), halts::add);
        client = client(CONNECTION, participant);
        service.onStart(cluster(), null);
        beginTerm();
        report(logicVersion);
        service.onSessionOpen(client, ++time);
    }

    /** The log brings a term. */
    public void beginTerm() {
        service.onNewLeadershipTermEvent(terms++, 0, ++time, 0, 0, 0, TimeUnit.NANOSECONDS, 0);
    }

    /**
     * The log brings a timer.
     *
     * @param timeNs of the cluster.
     */
    public void fire(final long timeNs) {
        time = timeNs;
        service.onTimerEvent(1, timeNs);
    }

    /**
     * The log brings a message.
     *
     * @param message the buffer.
     * @param offset of the message.
     * @param length in bytes.
     */
    public void bring(final DirectBuffer message, final int offset, final int length) {
        position += 1_000;
        service.onSessionMessage(client, ++time, message, offset, length, null);
    }

    @Override
    public void close() {
        service.onTerminate(null);
        files.close();
    }

    private void report(final int initialVersion) {
        final ClientSession site = client(CONNECTION + 1, Genesis.SITES);
        final SiteReportEncoder report = new SiteReportEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]), 0, new MessageHeaderEncoder());
        report.members(1).maxLogicVersion(MatchingEngine.LOGIC_VERSION).header().partition(1)
            .reserved2(initialVersion);
        service.onSessionOpen(site, ++time);
        service.onSessionMessage(site, ++time, report.buffer(), 0, report.limit(), null);
        egress.clear();
    }

    /**
     * The consensus module closes before the service has read all of the log.
     *
     * @param error Aeron's message for each later request.
     */
    public void closeConsensusModule(final String error) {
        moduleError = error;
    }

    private boolean reachModule() {
        if (moduleError != null) {
            throw new ClusterException(moduleError);
        }
        return true;
    }

    private ClientSession client(final long connection, final int participant) {
        final byte[] principal =
            ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(participant).array();
        return stub(ClientSession.class, (method, args) -> switch (method) {
            case "id" -> connection;
            case "encodedPrincipal" -> principal;
            default -> null;
        });
    }

    private long sent(final long connection, final DirectBuffer buffer, final int offset, final int length) {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        egress.add(message);
        return position;
    }

    private Cluster cluster() {
        return stub(Cluster.class, (method, args) -> switch (method) {
            case "role" -> Cluster.Role.LEADER;
            case "logPosition" -> position;
            case "time" -> time;
            case "clientSessions" -> List.of();
            case "scheduleTimer" -> reachModule() && timerIds.add((long) args[0]) && timers.add((long) args[1]);
            case "cancelTimer" -> reachModule();
            default -> null;
        });
    }

    private static <T> T stub(final Class<T> type, final Response answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
            (proxy, method, args) -> answer.to(method.getName(), args)));
    }

    @FunctionalInterface
    private interface Response {
        Object to(String method, Object... args);
    }
}
