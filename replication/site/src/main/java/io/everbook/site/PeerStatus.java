package io.everbook.site;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SiteStatusDecoder;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.state.KnownSites;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.Roster;
import io.everbook.site.state.StatusMetrics;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A site's answer to the question for its status.
 *
 * @param correlationId   of the question.
 * @param member          that answered.
 * @param name            of the site.
 * @param role            one of {@link RoleProbe}'s.
 * @param leader          the member that leads, -1 if it isn't known.
 * @param sequence        of its newest record.
 * @param chain           that record's checksum.
 * @param epoch           of its newest term.
 * @param logPosition     up to which it has applied the log.
 * @param commitPosition  up to which it knows the log committed.
 * @param clockNs         its clock when it answered.
 * @param wallNs          its machine's clock at the same moment.
 * @param logicVersion    of its engine's rules.
 * @param maxLogicVersion that its binary knows.
 * @param caughtUp        whether it has held, since its start, all that the leader then had.
 * @param fresh           whether its directory held nothing of a cluster when it started.
 * @param logStart        where the log in its archive begins; what lies below was deleted.
 * @param notReady        why it is not ready; empty: it is.
 * @param configuration   as {@link SiteConfig#agreement()} renders it.
 * @param figures         what it counts, by name; an older site tells none.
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
    /** Metric: the generation's number. */
    @Internal
    public static final String GENERATION = "generation";
    /** The figure that a site reports if its build compares histories by ancestry. */
    @Internal
    public static final String PROTOCOL = "protocolVersion";
    /** Metric: the generation's members, as a bit mask. */
    @Internal
    public static final String MEMBERS = "generationMembers";
    /** Metric: the designated standby. */
    @Internal
    public static final String HEIR = "heir";
    /** Metric: what prevents a promotion. */
    @Internal
    public static final String OBSTACLE = "promotionObstacle";
    /** Metric: when a promotion was last rehearsed successfully. */
    @Internal
    public static final String PROVEN = "promotionProvenMs";
    /** Metric: whether the site is a standby. */
    @Internal
    public static final String STANDBY = "standby";
    /** Metric: whether instruments wait to be reopened. */
    @Internal
    public static final String REOPENING = "reopening";

    /**
     * A status without figures, as sites of the first release send it.
     *
     * @param correlationId   of the question.
     * @param member          that answered.
     * @param name            of the site.
     * @param role            one of {@link RoleProbe}'s.
     * @param leader          the member that leads, -1 if it isn't known.
     * @param sequence        of its newest record.
     * @param chain           that record's checksum.
     * @param epoch           of its newest term.
     * @param logPosition     up to which it has applied the log.
     * @param commitPosition  up to which it knows the log committed.
     * @param clockNs         its clock when it answered.
     * @param wallNs          its machine's clock at the same moment.
     * @param logicVersion    of its engine's rules.
     * @param maxLogicVersion that its binary knows.
     * @param caughtUp        whether it has held, since its start, all that the leader then had.
     * @param fresh           whether its directory held nothing of a cluster when it started.
     * @param logStart        where the log in its archive begins.
     * @param notReady        why it isn't ready; empty: it is.
     * @param configuration   what all sites must agree on.
     * @deprecated give its figures too.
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
     * Whether the site leads.
     *
     * @return true if it said so.
     */
    public boolean leads() {
        return role == RoleProbe.LEADER;
    }

    /**
     * The site's role.
     *
     * @return STARTING, FOLLOWER, CANDIDATE or LEADER.
     */
    public String roleName() {
        return RoleProbe.name(role);
    }

    /** {@return the newest generation that the site knows of; its records may not have reached it yet} */
    public int generation() {
        return figures.getOrDefault(GENERATION, 0L).intValue();
    }

    /**
     * {@return the sites that vote in that generation}
     *
     * @param config of any site.
     */
    public List<SiteMember> members(final SiteConfig config) {
        return generation() == 0 ? config.members() : Roster.among(
            KnownSites.union(SiteList.toldBy(this).sites(), config.known().ever()), figures.get(MEMBERS).intValue());
    }

    /** {@return the id of the standby that has the right to be promoted; -1: none has} */
    public int heir() {
        return figures.getOrDefault(HEIR, -1L).intValue();
    }

    /** {@return how the site follows; null unless it is a standby} */
    public StandbyStatus standby() {
        final long provenMs = figures.getOrDefault(PROVEN, 0L);
        return role != Beacon.STANDBY ? null : new StandbyStatus(
            figures.getOrDefault(STANDBY + "Source", -1L).intValue(), figures.getOrDefault(STANDBY + "LagCommands", 0L),
            figures.getOrDefault(STANDBY + "LagBytes", 0L), figures.getOrDefault(STANDBY + "LagMs", 0L),
            PromotionBlocker.words(figures.getOrDefault(OBSTACLE, -1L)),
            provenMs == 0 ? null : Instant.ofEpochMilli(provenMs));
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
