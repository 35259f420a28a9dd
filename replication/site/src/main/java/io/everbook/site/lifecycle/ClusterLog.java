package io.everbook.site.lifecycle;

import io.aeron.Aeron;
import io.everbook.site.PeerStatus;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.aeron.consensus.LogPorts;
import io.everbook.site.aeron.log.StoredTerms;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SafeMarkCommand;
import io.everbook.site.inquiry.SystemSession;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.Ports;
import io.everbook.site.recovery.PeerSurvey;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Aeron Cluster as the state machine's consensus log. Used by the protocol thread. */
final class ClusterLog implements Ports.Log {
    private static final long RESEND_NS = TimeUnit.SECONDS.toNanos(1);

    private final SiteResources site;
    private final SiteState state;
    private final Aeron aeron;
    private final Peers peers;
    private final Ports.Journal journal;
    private final RoleProbe probe;
    private volatile MemberRuntime member;
    private StoredTerms terms;
    private PeerSurvey survey;
    private SystemSession session;
    private Generation sessionGeneration;
    private ControlCommand sent;
    private long sentNs;

    ClusterLog(final SiteResources site, final Aeron aeron, final Peers peers, final Ports.Journal journal) {
        this.site = site;
        this.aeron = aeron;
        this.peers = peers;
        this.journal = journal;
        state = site.state;
        probe = new RoleProbe(site.counters());
    }

    /** Null unless the log is open. Any thread may ask. */
    MemberRuntime member() {
        return member;
    }

    @Override
    public void open() {
        create().start();
        survey = new PeerSurvey(site.config, state.standing().generation(), peers);
    }

    @Override
    public LogPosition end() {
        final long end = member.logEnd();
        return end == Long.MAX_VALUE ? LogPosition.UNBOUNDED : new LogPosition(terms.at(end), end);
    }

    @Override
    public boolean isCompatible(final Runnable beforeSeeding) {
        final boolean isCompatible = survey.poll();
        if (!isCompatible || !isEmpty() || survey.hasWholeLog()) {
            return isCompatible;
        }
        survey.seedSource().ifPresent(leader -> {
            beforeSeeding.run();
            seed(leader);
        });
        return false;
    }

    private boolean isEmpty() {
        return site.directory.isFresh() && state.logEndAtStart() == 0 && journal.end().sequence() == 0;
    }

    /** The copy can take long, so the survey starts again, and the admission is decided from newer beacons. */
    private void seed(final PeerStatus leader) {
        survey.close();
        member.seedFrom(leader);
        survey = new PeerSurvey(site.config, state.standing().generation(), peers);
    }

    @Override
    public void vote() {
        survey.requireReachable(state.logEndAtStart());
        survey.close();
        survey = null;
        if (site.directory.isFresh()) {
            journal.sync();
        }
        member.join();
    }

    @Override
    public void found() {
        create().found(CompletableFuture.runAsync(site.records()::force, CredentialVerifier.thread("to-disk"))::join);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(session, survey, member);
        session = null;
        survey = null;
        member = null;
    }

    @Override
    public int leader() {
        return member.leader();
    }

    @Override
    public boolean isCaughtUp() {
        return state.caughtUp();
    }

    /** During an election, the recording log may still hold terms that a truncation is about to remove. */
    @Override
    public LogPosition committed() {
        final long position = probe.commitPosition();
        return new LogPosition(probe.isSettled() ? terms.at(position - 1) : 0, position);
    }

    @Override
    public void stand(final Ports.Candidacy candidacy) {
        member.poll(candidacy);
    }

    @Override
    public void propose(final ControlCommand decree, final boolean isLeaderKnown) {
        final Generation generation = state.standing().generation();
        if (decree == null || generation != sessionGeneration) {
            CloseHelper.quietClose(session);
            session = null;
            sessionGeneration = generation;
        }
        if (decree != null) {
            final long nowNs = System.nanoTime();
            session = session == null ? new SystemSession(site.config, site.roster(), aeron) : session;
            if (session.poll(nowNs, isLeaderKnown) && (decree != sent || nowNs - sentNs > RESEND_NS) && session.send(
                decree.command(site.config.engine().partition(), generation.number(), site.config.member()))) {
                sent = decree;
                sentNs = nowNs;
            }
        }
    }

    @Override
    public void mark(final SafeMarkCommand mark) {
        state.offerMark(mark);
    }

    private MemberRuntime create() {
        LogPorts.free(aeron, site.config.self());
        terms = new StoredTerms(site.directory.cluster());
        member = new MemberRuntime(site);
        return member;
    }
}
