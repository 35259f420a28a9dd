package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.security.CredentialsSupplier;
import io.everbook.api.internal.NamedFields;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.client.connection.ReturnPath;
import io.everbook.protocol.DiskReportEncoder;
import io.everbook.protocol.LeaderMoveEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteReportEncoder;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A site's own client connection to the leader, through which it submits commands to the log (design rule 3). It
 * authenticates with the cluster secret, unless it serves an application. Sending never blocks, and the owner must
 * tolerate the loss of a message. The owner supplies the Aeron client. Not thread safe.
 */
public final class SystemSession implements AutoCloseable {
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + SiteReportEncoder.BLOCK_LENGTH;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final EgressListener DEAF = (session, timestamp, buffer, offset, length, header) -> { };

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
    private final SiteReportEncoder report = new SiteReportEncoder();
    private final LeaderMoveEncoder move = new LeaderMoveEncoder();
    private final TokenIngress ingress = new TokenIngress();
    private final SiteConfig config;
    private final Roster roster;
    private final Aeron aeron;
    private final ReturnPath path;
    private final EgressListener listener;
    private final CredentialsSupplier credentials;
    private AeronCluster.AsyncConnect connecting;
    private AeronCluster cluster;
    private boolean leaderWasKnown;
    private long retryNs;
    private long keepAliveNs;

    /** Creates a session from this site's host that ignores egress messages. */
    public SystemSession(final SiteConfig config, final Roster roster, final Aeron aeron) {
        this(config, roster, aeron, config.self().inquiryHost(), DEAF);
    }

    /** Creates a session that passes egress messages to the listener. */
    public SystemSession(
        final SiteConfig config, final Roster roster, final Aeron aeron, final String ownHost,
        final EgressListener listener) {
        this(config, roster, aeron, ownHost, listener, config.clusterSecret().supplier());
    }

    private SystemSession(
        final SiteConfig config, final Roster roster, final Aeron aeron, final String ownHost,
        final EgressListener listener, final CredentialsSupplier credentials) {
        this.credentials = credentials;
        path = new ReturnPath(ownHost, ingress.token());
        this.listener = listener;
        this.config = config;
        this.roster = roster;
        this.aeron = aeron;
        retryNs = System.nanoTime();
    }

    /** Creates a participant's connection to this site, which ignores egress messages. */
    public static SystemSession toOwnSite(
        final SiteConfig config, final Aeron aeron, final CredentialsSupplier credentials) {
        return new SystemSession(config, new Roster(List.of(config.self()), List.of(), config.member()), aeron,
            config.self().inquiryHost(), DEAF, credentials);
    }

    /** The id of the open connection. */
    public long connection() {
        return cluster.clusterSessionId();
    }

    /** The leadership term for which the open connection sends. */
    public long term() {
        return cluster.leadershipTermId();
    }

    /** The member to which the open connection sends. */
    public int leader() {
        return cluster.leaderMemberId();
    }

    /**
     * Connects, keeps the connection, and moves it with the leader.
     *
     * @param nowNs of the monotonic clock.
     * @return true once connected.
     */
    public boolean poll(final long nowNs, final boolean isLeaderKnown) {
        if (isLeaderKnown && !leaderWasKnown) {
            startAfresh(nowNs);
        }
        leaderWasKnown = isLeaderKnown;
        try {
            if (cluster != null) {
                keep(nowNs);
            } else if (connecting != null) {
                connect(nowNs);
            } else if (isLeaderKnown && nowNs - retryNs >= 0) {
                connecting = AeronCluster.asyncConnect(context());
            }
        } catch (final RuntimeException ex) {
            giveUp(nowNs);
        }
        return cluster != null;
    }

    /**
     * Sends a report of this site's checksums.
     *
     * @param policy the hash of one that it registers; 0: of none.
     * @return whether it was sent, which is no promise that it arrives.
     */
    public boolean report(final SiteState.Moment moment, final SiteState state, final int policy) {
        final SiteState.Hashed hashed = state.hashed();
        buffer.setMemory(0, LENGTH, (byte) 0);
        report.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .reportedSequence(moment.sequence())
            .chain(moment.chain())
            .hashedSequence(hashed.sequence())
            .fullHash(hashed.fullHash())
            .member(config.member())
            .members(roster.members().size())
            .maxLogicVersion(state.maxLogicVersion())
            .header().partition(config.engine().partition());
        NamedFields.policyHash(report, policy);
        NamedFields.initialLogicVersion(report, config.initialLogicVersion());
        return send(buffer, 0, LENGTH);
    }

    /** Reports the disk space that this site lacks, and returns whether the report was sent. */
    public boolean reportDisk(final long missingBytes) {
        buffer.setMemory(0, LENGTH, (byte) 0);
        final DiskReportEncoder disk = new DiskReportEncoder();
        disk.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).missingBytes(missingBytes)
            .member(config.member()).members(roster.members().size()).header().partition(config.engine().partition());
        return send(buffer, 0, disk.limit());
    }

    /**
     * Sends a step of a switchover.
     *
     * @param target that is to lead.
     * @param step one of those of {@code LeaderMoves}.
     * @return whether it was sent, which is no promise that it arrives.
     */
    public boolean move(final long moveId, final int target, final int step) {
        buffer.setMemory(0, LENGTH, (byte) 0);
        move.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .moveId(moveId).target(target).step(step).header().partition(config.engine().partition());
        return send(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + LeaderMoveEncoder.BLOCK_LENGTH);
    }

    /**
     * Sends a step that only the leader may take. A deposed leader whose consensus thread is stalled still believes
     * that it leads, but its connection has moved to its successor, which would carry out the step.
     *
     * @return whether it was sent, which it is only if the connection leads to this site.
     */
    public boolean moveAsLeader(final long moveId, final int target, final int step) {
        return cluster != null && leader() == config.member() && move(moveId, target, step);
    }

    /** Sends an encoded command, and returns whether it was sent. */
    public boolean send(final DirectBuffer command) {
        return send(command, 0, command.capacity());
    }

    /** Sends a command or a batch, and returns whether it was sent. */
    public boolean send(final DirectBuffer message, final int offset, final int length) {
        return cluster != null && ingress.offer(cluster, message, offset, length);
    }

    @Override
    public void close() {
        path.close();
        if (cluster != null) {
            // Aeron's close request carries no token, and a new leader may not have seen one yet.
            ingress.keepAlive(cluster);
        }
        CloseHelper.quietCloseAll(connecting, cluster);
        connecting = null;
        cluster = null;
    }

    /** A connection attempt that was redirected to a lost leader would otherwise wait for its timeout. */
    private void startAfresh(final long nowNs) {
        CloseHelper.quietClose(connecting);
        connecting = null;
        retryNs = nowNs;
    }

    private void connect(final long nowNs) {
        cluster = connecting.poll();
        if (cluster != null) {
            connecting = null;
            keepAliveNs = nowNs;
        }
    }

    private void keep(final long nowNs) {
        cluster.pollEgress();
        cluster.pollStateChanges();
        if (nowNs - keepAliveNs >= 0) {
            ingress.keepAlive(cluster);
            keepAliveNs = nowNs + config.timers().sessionTimeoutNs() / 4;
        }
        if (cluster.isClosed()) {
            cluster = null;
            retryNs = nowNs;
        }
    }

    private void giveUp(final long nowNs) {
        close();
        retryNs = nowNs + RETRY_NS;
    }

    private AeronCluster.Context context() {
        if (listener != DEAF) {
            path.from(roster.members().stream().map(SiteMember::inquiry).toList());
        }
        return new AeronCluster.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .clientName("site " + config.name())
            .ingressChannel("aeron:udp?term-length=64k")
            .ingressEndpoints(roster.members().stream()
                .map(member -> member.id() + "=" + member.ingress())
                .collect(Collectors.joining(",")))
            .egressChannel(path.channel() + "|term-length=64k")
            .egressStreamId(ConnectionToken.streamOf(path.token().alias()))
            .messageTimeoutNs(TimeUnit.SECONDS.toNanos(2))
            .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(5))
            .credentialsSupplier(credentials)
            .egressListener(listener);
    }
}
