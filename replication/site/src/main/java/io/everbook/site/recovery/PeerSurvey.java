package io.everbook.site.recovery;

import io.aeron.Aeron;
import io.everbook.api.EverbookException;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.InquiryClient;
import io.everbook.site.generation.Generation;
import io.everbook.site.inquiry.StatusInquiry;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.RecordId;
import io.everbook.site.state.Roster;
import org.agrona.CloseHelper;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Asks the other members for their status before this site votes, and compares their configuration with its own.
 * Members of older builds send no beacons unless they have standbys, so their status stands in for one.
 */
public final class PeerSurvey implements AutoCloseable {
    private static final long ASK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int RESPONSE_STREAM = 21;

    private final Map<Integer, PeerStatus> answers = new LinkedHashMap<>();
    private final SiteConfig config;
    private final Generation generation;
    private final Roster roster;
    private final Peers peers;
    private final Aeron aeron;
    private final StatusInquiry inquiry;
    private String refusal;
    private Boolean hasSnapshot;
    private long nextAskNs = System.nanoTime();

    /** Connects to the site's media driver. */
    public PeerSurvey(final SiteConfig config, final Generation generation, final Peers peers) {
        this.config = config;
        this.generation = generation;
        this.peers = peers;
        roster = Roster.of(config, generation);
        aeron = InquiryClient.connect(config.aeronDirectory(), "survey");
        inquiry = new StatusInquiry(aeron, config.self().inquiryHost(), RESPONSE_STREAM, roster.peers(), this::onAnswer)
            .showing(config.clusterSecret()::forRequest);
    }

    /** The message with which a removed site refuses to start. */
    public static String removed(final SiteConfig config) {
        return "this site, " + config.name() + ", was taken off the list of sites. To add it again, start it with an"
            + " empty directory and run 'everbook replace'";
    }

    /**
     * Asks and listens. Returns whether enough members have answered to form a majority with this site.
     *
     * @throws EverbookException if another site's configuration differs, naming the key and both values.
     */
    public boolean poll() {
        aeron.conductorAgentInvoker().invoke();
        inquiry.poll();
        final long nowNs = System.nanoTime();
        if (nowNs - nextAskNs >= 0) {
            for (final SiteMember peer : roster.peers()) {
                nextAskNs = inquiry.ask(peer.id()) == StatusInquiry.NOT_SENT ? nextAskNs : nowNs + ASK_INTERVAL_NS;
            }
        }
        if (refusal != null) {
            throw new EverbookException(refusal);
        }
        return answers.size() >= roster.members().size() / 2;
    }

    /**
     * Checks that this site can catch up with the leader, or without a leader with any member that has answered.
     *
     * @throws EverbookException if they have deleted the part of the log that it needs.
     */
    public void requireReachable(final long logEnd) {
        final long start = logStart();
        if (logEnd < start) {
            throw new EverbookException(LogReach.tooLongAway(logEnd, start));
        }
    }

    /** Whether an empty site can replay the whole log. If a member follows a leader, that depends on the leader. */
    public boolean hasWholeLog() {
        return leader().map(leader -> logStart() == 0 && !mustCopyLog(leader)).orElseGet(
            () -> logStart() == 0 && answers.values().stream().noneMatch(each -> each.notReady().isEmpty()));
    }

    /** The ready leader, if an empty site must start from its log snapshot. */
    public Optional<PeerStatus> seedSource() {
        return leader().filter(leader -> leader.notReady().isEmpty() && mustCopyLog(leader));
    }

    private Optional<PeerStatus> leader() {
        return answers.values().stream().filter(PeerStatus::leads).max(Comparator.comparingLong(PeerStatus::epoch));
    }

    /** A later generation's log starts from an engine state, which retention may delete after a log snapshot. */
    private boolean mustCopyLog(final PeerStatus leader) {
        if (leader.logStart() > 0 || generation.sequence() == 0) {
            return leader.logStart() > 0;
        }
        if (hasSnapshot == null) {
            hasSnapshot = LogSeed.hasSnapshot(config, SiteMember.find(config.sites(), leader.name()));
        }
        return hasSnapshot;
    }

    private long logStart() {
        final boolean hasLeader = answers.values().stream().anyMatch(PeerStatus::leads);
        return answers.values().stream().filter(each -> !hasLeader || each.leads())
            .mapToLong(PeerStatus::logStart).min().orElse(0);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(inquiry, aeron);
    }

    private void onAnswer(final PeerStatus status) {
        Comparison.of(config.agreement(), status).stream().filter(each -> !each.isAllowed()).findFirst()
            .ifPresent(each -> refusal = "this site, " + config.name() + ", and " + status.name()
                + " are configured differently: " + each.what() + ". " + each.refusal());
        final SiteList list = SiteList.toldBy(status);
        if (status.generation() > generation.number() && list.number() > config.known().list().number()
            && !list.has(config.self())) {
            refusal = removed(config);
        }
        if (status.member() != config.member() && status.generation() == generation.number()) {
            answers.put(status.member(), status);
            final Peers.Received received = peers.of(status.member());
            if (!status.figures().containsKey(PeerStatus.PROTOCOL)
                && (received == null || received.sentNs() == 0 || !received.isRecent(System.nanoTime()))) {
                peers.put(beaconOf(status), true, 0, 0, System.nanoTime());
            }
        }
    }

    private Beacon beaconOf(final PeerStatus status) {
        return new Beacon(status.member(), History.withoutAncestors(generation), config.known().current().version(), 0,
            new Beacon.Position(new RecordId(status.sequence(), 0), new LogPosition(0, status.logPosition()), 0,
                new LogPosition(0, status.commitPosition()), LogPosition.UNBOUNDED, RecordId.NONE),
            status.role(), status.notReady().isEmpty() ? 0 : Beacon.NONE, status.leader(),
            Beacon.Want.NOTHING, 0, Beacon.Recovery.ofOlderBuild(status.fresh()), Beacon.Right.NOTHING,
            Beacon.Clock.UNKNOWN, Map.of());
    }
}
