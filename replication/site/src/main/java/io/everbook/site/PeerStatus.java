package io.everbook.site;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SiteStatusDecoder;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.metrics.MoneyMetrics;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.protocol.Beacon;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A site's response to a status request.
 *
 * @param correlationId the correlation id of the request.
 * @param member the id of the responding site.
 * @param name the site's name.
 * @param role the code of the site's role; see {@link #roleName()}.
 * @param leader the leader's id, or -1 if it is unknown.
 * @param sequence the sequence of the site's last record.
 * @param chain the chain checksum at that sequence.
 * @param epoch the epoch of the site's latest term.
 * @param logPosition the position up to which the site has applied the log.
 * @param commitPosition the position up to which the site knows the log to be committed.
 * @param clockNs the site's clock at the time of the response, in nanoseconds since 1970.
 * @param wallNs the machine's clock at the same time.
 * @param logicVersion the logic version in force.
 * @param maxLogicVersion the highest logic version that the site's build supports.
 * @param caughtUp whether the site has caught up with the leader since it started.
 * @param fresh whether the site started without cluster data.
 * @param logStart the first position of the log that has not been purged.
 * @param notReady why the site is not ready; empty if it is ready.
 * @param configuration the settings that sites compare; see {@link SiteConfig#agreement()}.
 * @param figures the site's metrics by name; empty for a site of the first release.
 */
public record PeerStatus(
    long correlationId,
    int member,
    String name,
    int role,
    int leader,
    long sequence,
    long chain,
    long epoch,
    long logPosition,
    long commitPosition,
    long clockNs,
    long wallNs,
    int logicVersion,
    int maxLogicVersion,
    boolean caughtUp,
    boolean fresh,
    long logStart,
    String notReady,
    String configuration,
    Map<String, Long> figures) {
    /**
     * Metric: the generation's number.
     *
     * @hidden
     */
    @Internal
    public static final String GENERATION = "generation";
    /**
     * The metric that a site reports if its build compares histories by ancestry.
     *
     * @hidden
     */
    @Internal
    public static final String PROTOCOL = "protocolVersion";
    /**
     * Metric: the generation's members, as a bit mask.
     *
     * @hidden
     */
    @Internal
    public static final String MEMBERS = "generationMembers";
    /**
     * Metric: the designated standby.
     *
     * @hidden
     */
    @Internal
    public static final String DESIGNATED_STANDBY = "heir";
    /**
     * Metric: what prevents a promotion.
     *
     * @hidden
     */
    @Internal
    public static final String OBSTACLE = "promotionObstacle";
    /**
     * Metric: the time of the last successful promotion drill.
     *
     * @hidden
     */
    @Internal
    public static final String PROVEN = "promotionProvenMs";
    /**
     * Metric: when a backup last held the site's whole journal, in milliseconds since the epoch, or 0.
     *
     * @hidden
     */
    @Internal
    public static final String BACKUP_MS = "backupMs";
    /**
     * Metric: the last sequence of that backup.
     *
     * @hidden
     */
    @Internal
    public static final String BACKUP_SEQUENCE = "backupSequence";
    /**
     * Metric: whether the site is a standby.
     *
     * @hidden
     */
    @Internal
    public static final String STANDBY = "standby";
    /**
     * Metric: for how many milliseconds a follower has known of a record that it has not applied.
     *
     * @hidden
     */
    @Internal
    public static final String LAG_MS = "lagMs";
    /**
     * Metric: 1 while a follower is not ready because of its lag.
     *
     * @hidden
     */
    @Internal
    public static final String LAGGING = "lagging";
    /**
     * Metric: one bit for each sampled client host that the member reaches. A bit is the same host on all members.
     *
     * @hidden
     */
    @Internal
    public static final String CLIENTS_REACHED = "clientsReached";
    /**
     * Metric: the bits of the sampled client hosts that have been connected for long enough to compare the members.
     *
     * @hidden
     */
    @Internal
    public static final String CLIENTS_SAMPLED = "clientsSampled";
    /**
     * Metric: the milliseconds since the member last responded to a logon from a client's host, or -1.
     *
     * @hidden
     */
    @Internal
    public static final String LOGON_AGE_MS = "logonAnsweredMsAgo";
    /**
     * Metric: the standbys that the member reaches in both directions, as a bit mask.
     *
     * @hidden
     */
    @Internal
    public static final String STANDBYS_REACHED = "standbysReached";
    /**
     * Metric: above 0 while a member stays out of elections because it failed to serve as the leader.
     *
     * @hidden
     */
    @Internal
    public static final String ASIDE_MS = "asideMs";
    /**
     * Metric: for how many milliseconds a leader, or the winner of an election, has owed service.
     *
     * @hidden
     */
    @Internal
    public static final String UNSERVED_MS = "unservedMs";
    /**
     * The start of the reason why a leader that does not serve is not ready.
     *
     * @hidden
     */
    @Internal
    public static final String NOT_SERVING = "not serving: ";
    /**
     * Metric: whether instruments wait to be reopened.
     *
     * @hidden
     */
    @Internal
    public static final String REOPENING = "reopening";
    /**
     * Metric: engine time, in milliseconds since the epoch.
     *
     * @hidden
     */
    @Internal
    public static final String ENGINE_TIME_MS = "engineTimeMs";
    /**
     * Metric: the listed instruments that limit neither iceberg parts nor parked orders.
     *
     * @hidden
     */
    @Internal
    public static final String UNLIMITED_INSTRUMENTS = "unlimitedInstruments";

    /**
     * Creates a status without metrics, as sites of the first release send it.
     *
     * @param correlationId the correlation id of the request.
     * @param member the id of the responding site.
     * @param name the site's name.
     * @param role the code of the site's role; see {@link #roleName()}.
     * @param leader the leader's id, or -1 if it is unknown.
     * @param sequence the sequence of the site's last record.
     * @param chain the chain checksum at that sequence.
     * @param epoch the epoch of the site's latest term.
     * @param logPosition the position up to which the site has applied the log.
     * @param commitPosition the position up to which the site knows the log to be committed.
     * @param clockNs the site's clock at the time of the response, in nanoseconds since 1970.
     * @param wallNs the machine's clock at the same time.
     * @param logicVersion the logic version in force.
     * @param maxLogicVersion the highest logic version that the site's build supports.
     * @param caughtUp whether the site has caught up with the leader since it started.
     * @param fresh whether the site started without cluster data.
     * @param logStart the first position of the log that has not been purged.
     * @param notReady why the site is not ready; empty if it is ready.
     * @param configuration the settings that sites compare; see {@link SiteConfig#agreement()}.
     * @deprecated use the constructor that also takes the metrics.
     */
    @Deprecated
    public PeerStatus(
        final long correlationId,
        final int member,
        final String name,
        final int role,
        final int leader,
        final long sequence,
        final long chain,
        final long epoch,
        final long logPosition,
        final long commitPosition,
        final long clockNs,
        final long wallNs,
        final int logicVersion,
        final int maxLogicVersion,
        final boolean caughtUp,
        final boolean fresh,
        final long logStart,
        final String notReady,
        final String configuration) {
        this(correlationId, member, name, role, leader, sequence, chain, epoch, logPosition, commitPosition, clockNs,
            wallNs, logicVersion, maxLogicVersion, caughtUp, fresh, logStart, notReady, configuration, Map.of());
    }

    /**
     * Tests whether the site is the leader.
     *
     * @return true if the site reported that role.
     */
    public boolean leads() {
        return role == Beacon.LEADER;
    }

    /**
     * {@return whether the site is the leader, and has not owed service for longer than the service timeout}
     *
     * @hidden
     */
    @Internal
    public boolean serves() {
        return leads() && !notReady.startsWith(NOT_SERVING);
    }

    /**
     * {@return whether the site has caught up and does not lag, so that a majority can rely on it}
     *
     * @hidden
     */
    @Internal
    public boolean keepsUp() {
        return caughtUp && figures.getOrDefault(LAGGING, 0L) == 0;
    }

    /**
     * Returns the name of the site's role.
     *
     * @return STARTING, FOLLOWER, CANDIDATE, LEADER, STANDBY or SUPERSEDED; UNKNOWN for any other code.
     */
    public String roleName() {
        return Beacon.roleName(role);
    }

    /** {@return the newest generation that the site knows of; its records may not have reached it yet} */
    public int generation() {
        return figures.getOrDefault(GENERATION, 0L).intValue();
    }

    /**
     * {@return the voting members of the site's generation}
     *
     * @param config the configuration of any site.
     */
    public List<SiteMember> members(final SiteConfig config) {
        return generation() == 0 ? config.members() : KnownSites.among(
            KnownSites.union(SiteList.toldBy(this).sites(), config.known().ever()), figures.get(MEMBERS).intValue());
    }

    /** {@return the id of the standby that holds the promotion right, or -1 if there is none} */
    public int heir() {
        return figures.getOrDefault(DESIGNATED_STANDBY, -1L).intValue();
    }

    /** {@return the replication status of a standby, or null if the site is not a standby} */
    public StandbyStatus standby() {
        final long provenMs = figures.getOrDefault(PROVEN, 0L);
        return role != Beacon.STANDBY ? null : new StandbyStatus(
            figures.getOrDefault(STANDBY + "Source", -1L).intValue(), figures.getOrDefault(STANDBY + "LagCommands", 0L),
            figures.getOrDefault(STANDBY + "LagBytes", 0L), figures.getOrDefault(STANDBY + "LagMs", 0L),
            PromotionBlocker.words(figures.getOrDefault(OBSTACLE, -1L)),
            provenMs == 0 ? null : Instant.ofEpochMilli(provenMs));
    }

    /** {@return the safe mark and the open withdrawals, or null if the site has no engine yet or an older build} */
    public MoneyStatus money() {
        return MoneyMetrics.decode(figures, clockNs);
    }

    /**
     * {@return the milliseconds by which engine time is ahead of the site's clock or its host's; 0 if it is not}
     *
     * @hidden
     */
    @Internal
    public long engineAheadMs() {
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(Math.min(clockNs, wallNs));
        return Math.max(0, figures.getOrDefault(ENGINE_TIME_MS, nowMs) - nowMs);
    }

    /** {@return how many instruments are in OUTAGE, how many in each state of a plan, and how many are HELD} */
    public Map<String, Long> reopening() {
        final Map<String, Long> counts = new TreeMap<>();
        figures.keySet().stream().filter(key -> key.startsWith(REOPENING))
            .forEach(key -> counts.put(key.substring(REOPENING.length()), figures.get(key)));
        return counts;
    }

    /**
     * {@return the status in a message}
     *
     * @param buffer that holds it.
     * @param offset of its header.
     * @param length in bytes.
     * @hidden
     */
    @Internal
    public static PeerStatus decode(final DirectBuffer buffer, final int offset, final int length) {
        final SiteStatusDecoder status =
            new SiteStatusDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final byte[] name = new byte[status.siteNameLength()];
        status.getSiteName(name, 0, name.length);
        final byte[] configuration = new byte[status.configurationLength()];
        status.getConfiguration(configuration, 0, configuration.length);
        final byte[] notReady = new byte[status.notReadyLength()];
        status.getNotReady(notReady, 0, notReady.length);
        final int end = status.limit();
        return new PeerStatus(
            status.correlationId(), status.member(), text(name), status.role(), status.leader(), status.sequence(),
            status.chain(), status.epoch(), status.logPosition(), status.commitPosition(), status.clockNs(),
            status.wallNs(), status.logicVersion(), status.maxLogicVersion(), status.caughtUp() == 1,
            status.fresh() == 1, status.logStart(), text(notReady), text(configuration),
            StatusMetrics.decode(buffer, end, offset + length - end));
    }

    private static String text(final byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
