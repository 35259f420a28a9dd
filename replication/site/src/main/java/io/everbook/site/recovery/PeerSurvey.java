package io.everbook.site.recovery;

import io.aeron.Aeron;
import io.everbook.api.EverbookException;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteRules;
import io.everbook.site.driver.InquiryClient;
import io.everbook.site.generation.Generation;
import io.everbook.site.inquiry.StatusInquiry;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.Roster;
import org.agrona.CloseHelper;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Asks the other sites for their status before this one votes: enough of them to make a quorum with it must answer, and
 * no answer may show a configuration that can't run beside this site's.
 *
 * <p>A site whose machine went down under it, under MEMORY_QUORUM, also waits for a leader to answer, since it may have
 * lost the tail of what it acknowledged, and an election it took part in could lose that for good. So does one that
 * has not caught up since, and one whose directory is empty while others have records.
 */
public final class PeerSurvey implements AutoCloseable {
    private static final long ASK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int RESPONSE_STREAM = 21;

    private final Map<Integer, Boolean> leadsByMember = new LinkedHashMap<>();
    private final Map<Integer, Long> logStarts = new LinkedHashMap<>();
    private final SiteConfig config;
    private final Generation generation;
    private final Roster roster;
    private final boolean needsLeader;
    private final boolean fresh;
    private final Aeron aeron;
    private final StatusInquiry peers;
    private String difference;
    private boolean othersHaveRecords;
    private boolean areAllStarting = true;
    private long nextAskNs;

    /**
     * Creates a survey.
     *
     * @param config      of the site.
     * @param generation  that it is to vote in; answers of another don't count.
     * @param needsLeader whether the site may have lost what it acknowledged.
     * @param fresh       whether the site has nothing, which is a loss if others have something.
     */
    public PeerSurvey(
        final SiteConfig config, final Generation generation, final boolean needsLeader, final boolean fresh) {
        this.fresh = fresh;
        this.config = config;
        this.generation = generation;
        roster = Roster.of(config, generation);
        this.needsLeader = needsLeader;
        aeron = InquiryClient.connect(config, "survey");
        peers = new StatusInquiry(aeron, config.self().inquiryHost(), RESPONSE_STREAM, roster.peers(), this::onAnswer)
            .showing(config.clusterSecret()::forRequest);
        nextAskNs = System.nanoTime();
    }

    /**
     * Asks and listens.
     *
     * @return true once this site may vote.
     * @throws EverbookException if another site's configuration differs, naming the key and both values.
     */
    public boolean poll() {
        aeron.conductorAgentInvoker().invoke();
        peers.poll();
        ask(System.nanoTime());
        if (difference != null) {
            throw new EverbookException(difference);
        }
        return isEnough();
    }

    /** Describes for an operator which answers are missing. */
    public String waitingFor() {
        final int missing = roster.members().size() / 2 - leadsByMember.size();
        return missing > 0 ? missing + " more of the other sites to answer" : "a leader to answer, since this site "
            + "may have lost what it had acknowledged, by a power cut or with its disk; or for site.acceptLostTail";
    }

    /**
     * Sees to it that this site can catch up, with the leader if it is known, else with any of those that answered.
     *
     * @param logEnd where this site's log ends.
     * @throws EverbookException if what follows is no more in theirs.
     */
    public void requireReachable(final long logEnd) {
        final boolean anyLeads = leadsByMember.containsValue(true);
        final long start = logStarts.entrySet().stream().filter(each -> !anyLeads || leadsByMember.get(each.getKey()))
            .mapToLong(Map.Entry::getValue).min().orElse(0);
        if (logEnd < start) {
            throw new EverbookException(LogReach.tooLongAway(logEnd, start));
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(peers, aeron);
    }

    /** Whether this site joins a leader that has what it may have lost. */
    public boolean needsLeader() {
        return needsLeader || fresh && othersHaveRecords;
    }

    /** Whether a member has answered that it leads. */
    public boolean hasLeader() {
        return leadsByMember.containsValue(true);
    }

    /** Whether none of those that answered has had a leader since its start. */
    public boolean areAllStarting() {
        return areAllStarting;
    }

    private boolean isEnough() {
        final boolean quorum = leadsByMember.size() >= roster.members().size() / 2;
        return quorum && (!needsLeader() || leadsByMember.containsValue(true));
    }

    private void ask(final long nowNs) {
        if (nowNs - nextAskNs < 0) {
            return;
        }
        boolean anySent = false;
        for (final SiteMember peer : roster.peers()) {
            anySent |= isWanted(peer) && peers.ask(peer.id()) != StatusInquiry.NOT_SENT;
        }
        if (anySent) {
            nextAskNs = nowNs + ASK_INTERVAL_NS;
        }
    }

    private boolean isWanted(final SiteMember peer) {
        return needsLeader() || !roster.standbys().isEmpty() || !leadsByMember.containsKey(peer.id());
    }

    private void onAnswer(final PeerStatus status) {
        checkList(status);
        checkSettings(status);
        if (status.generation() > generation.number() && !config.known().hasGenerations()) {
            difference = status.name() + " knows of generation " + status.generation() + ", which supersedes this"
                + " site's. Give this site the cluster.standbys of the others";
        } else if (status.member() != config.member() && status.generation() == generation.number()) {
            areAllStarting &= status.role() != RoleProbe.FOLLOWER;
            leadsByMember.put(status.member(), status.leads());
            logStarts.put(status.member(), status.logStart());
            othersHaveRecords |= status.sequence() > 0 || !status.fresh();
        }
    }

    private void checkList(final PeerStatus status) {
        final SiteList theirs = SiteList.toldBy(status);
        if (theirs.number() > config.known().number()) {
            config.known().awaitList();
            if (!theirs.has(config.self())) {
                difference = "this site, " + config.name() + ", was taken off the list of sites, says " + status.name()
                    + ". It comes back as a new one does: on an empty directory, by 'everbook replace'";
            }
        }
    }

    private void checkSettings(final PeerStatus status) {
        SiteRules.differences(config, status).stream().filter(each -> !each.isAllowed()).findFirst().ifPresent(each ->
            difference = "this site, " + config.name() + ", and " + status.name() + " are configured differently: "
                + each.what() + ". " + each.refusal());
    }
}
