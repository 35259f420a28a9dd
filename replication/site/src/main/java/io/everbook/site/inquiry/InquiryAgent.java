package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.everbook.api.EverbookException;
import io.everbook.api.ParticipantKey;
import io.everbook.client.connection.HostNames;
import io.everbook.client.query.SessionTopic;
import io.everbook.journal.JournalReader;
import io.everbook.logging.Log;
import io.everbook.protocol.EventReplayRequestDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SiteCopyRequestDecoder;
import io.everbook.protocol.SiteStatusRequestDecoder;
import io.everbook.protocol.StateRequestDecoder;
import io.everbook.site.Halt;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.access.Claim;
import io.everbook.site.aeron.driver.InquiryClient;
import io.everbook.site.aeron.driver.StreamIds;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.SiteReporter;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Serves the inquiry port, which handles requests outside the log: status, replay of a session's events, and copies for
 * recovering sites. It also logs changes of the site's state.
 *
 * <p>It has its own thread, Aeron client and journal reader, so only queries of the state reach the engine's thread.
 *
 * <p>Requests are untrusted: each must fit into one packet and is validated before it is decoded. Responses in flight
 * are limited in number and duration, with separate slots for other sites and for the queries of sessions. Excess
 * requests are dropped and counted, and the requester retries.
 */
public final class InquiryAgent implements Agent {
    private static final MessageShape STATUS = MessageShape.of(SiteStatusRequestDecoder.class);
    private static final MessageShape REPLAY = MessageShape.of(EventReplayRequestDecoder.class);
    private static final MessageShape COPY = MessageShape.of(SiteCopyRequestDecoder.class);
    private static final MessageShape STATE = MessageShape.of(StateRequestDecoder.class);
    private static final int FRAGMENT_LIMIT = 8;

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SiteStatusRequestDecoder statusRequest = new SiteStatusRequestDecoder();
    private final EventReplayRequestDecoder replayRequest = new EventReplayRequestDecoder();
    private final FragmentHandler onFragment = this::onFragment;
    private final InquiryAuthenticator authenticator;
    private final AdminRequestAdapter adminRequests;
    private final Refusals refusals;
    private final InquirySlots ofSites;
    private final InquirySlots ofOthers;
    private final InquirySlots ofSessions;
    private final PageReads pages;
    private final SiteConfig config;
    private final SiteState state;
    private final Path journalDirectory;
    private final SiteReporter reporter;
    private final Aeron aeron;
    private final Subscription subscription;
    private final RoleProbe probe;
    private final SiteClock clock;
    private JournalReader journal;
    private List<SiteMember> sites = List.of();
    private Set<String> siteHosts = Set.of();
    private int nameChanges;

    /** Creates the agent that serves this site's inquiry port. */
    public InquiryAgent(
        final SiteConfig config,
        final SiteState state,
        final SiteClock clock,
        final Path journalDirectory,
        final SiteReporter reporter,
        final Log errors,
        final Halt halt) {
        this.config = config;
        this.state = state;
        this.clock = clock;
        this.journalDirectory = journalDirectory;
        this.reporter = reporter;
        refusals = new Refusals("inquiries", errors::warn);
        authenticator = new InquiryAuthenticator(config, state, clock, refusals);
        adminRequests = new AdminRequestAdapter(config, state, clock, authenticator);
        ofSites = new InquirySlots(refusals);
        ofOthers = new InquirySlots(refusals);
        ofSessions = new InquirySlots(refusals);
        pages = new PageReads(state.reads(), authenticator::mayRead);
        aeron = InquiryClient.connect(config.aeronDirectory(), "inquiry", halt);
        subscription = aeron.addSubscription("aeron:udp?endpoint=" + config.self().inquiry(), StreamIds.INQUIRY);
        probe = new RoleProbe(aeron.countersReader());
    }

    @Override
    public int doWork() {
        int workCount = aeron.conductorAgentInvoker().invoke();
        workCount += subscription.poll(onFragment, FRAGMENT_LIMIT) + authenticator.poll();
        workCount += ofSites.doWork(System.nanoTime()) + ofOthers.doWork(System.nanoTime());
        workCount += ofSessions.doWork(System.nanoTime()) + pages.poll();
        workCount += report();
        return workCount;
    }

    @Override
    public String roleName() {
        return "inquiry-" + config.member();
    }

    @Override
    public void onClose() {
        CloseHelper.quietCloseAll(ofSites, ofOthers, ofSessions, journal, subscription, aeron);
    }

    private int report() {
        final int role = probe.role(state.standing());
        return reporter.update(role, role == Beacon.STANDBY ? state.caughtUp() : probe.isSettled(), state);
    }

    /** Catches every Throwable, so that an untrusted request cannot end the thread. */
    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        try {
            if ((header.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED) {
                onRequest(((Image) header.context()).sourceIdentity(), buffer, offset, length);
            } else {
                refusals.add("the request is longer than one packet");
            }
        } catch (final Throwable ex) {
            refusals.add(ex);
        }
    }

    private InquirySlots places(final String source) {
        if (!sites.equals(config.sites()) || nameChanges != HostNames.SYSTEM.changes()) {
            nameChanges = HostNames.SYSTEM.changes();
            sites = config.sites();
            siteHosts = sites.stream().map(SiteMember::inquiryHost)
                .map(host -> new InetSocketAddress(host, 0).getAddress().getHostAddress()).collect(Collectors.toSet());
        }
        return siteHosts.contains(source.substring(0, source.lastIndexOf(':'))) ? ofSites : ofOthers;
    }

    private void onRequest(final String source, final DirectBuffer buffer, final int offset, final int length) {
        if (STATUS.measure(buffer, offset, length) != MessageShape.REFUSED) {
            status(source, buffer, offset, length);
        } else if (REPLAY.measure(buffer, offset, length) != MessageShape.REFUSED) {
            replay(source, buffer, offset, length);
        } else if (COPY.measure(buffer, offset, length) != MessageShape.REFUSED) {
            copy(source, buffer, offset);
        } else if (STATE.measure(buffer, offset, length) != MessageShape.REFUSED) {
            query(source, StateRequest.of(new StateRequestDecoder().wrapAndApplyHeader(buffer, offset, messageHeader)));
        } else if (AdminRequestAdapter.SHAPE.measure(buffer, offset, length) != MessageShape.REFUSED) {
            places(source).begin(() -> adminRequests.take(aeron, source, buffer, offset, length));
        } else if (!config.known().onList(buffer, offset, length)) {
            refusals.add("the request is malformed or of an unknown type");
        }
    }

    private void status(final String source, final DirectBuffer buffer, final int offset, final int length) {
        statusRequest.wrapAndApplyHeader(buffer, offset, messageHeader);
        final byte[] bytes = new byte[statusRequest.responseChannelLength()];
        statusRequest.getResponseChannel(bytes, 0, bytes.length);
        final String channel = new String(bytes, StandardCharsets.US_ASCII);
        final int stream = statusRequest.responseStream();
        final long correlationId = statusRequest.correlationId();
        final int end = statusRequest.limit();
        authenticator.status(source, channel, InquiryAuthenticator.credentials(buffer, end, offset + length - end),
            () -> sendStatus(places(source), channel, stream, correlationId));
    }

    private void sendStatus(
        final InquirySlots places, final String channel, final int stream, final long correlationId) {
        final long nowNs = System.nanoTime();
        places.begin(
            job -> job instanceof StatusJob status && status.takes(channel, stream, correlationId, nowNs),
            () -> new StatusJob(aeron, channel, stream, nowNs, correlationId, config, state, probe, clock));
    }

    private void replay(final String source, final DirectBuffer buffer, final int offset, final int length) {
        replayRequest.wrapAndApplyHeader(buffer, offset, messageHeader);
        final ReplayRequest request = ReplayRequest.of(replayRequest);
        final int end = replayRequest.limit();
        if (!state.standing().serves(InquiryAuthenticator.generation(buffer, end, offset + length - end))) {
            refusals.add("this site's generation has ended", source);
        } else if (authenticator.admits(source, request)) {
            places(source).begin(
                () -> new ReplayJob(
                    aeron, request, System.nanoTime(), journal(), authenticator.replay(source, request), state));
        }
    }

    private void copy(final String source, final DirectBuffer buffer, final int offset) {
        if (state.standing().state().isFinal()) {
            throw new EverbookException("a superseded site does not serve copies");
        }
        final CopyRequest request =
            CopyRequest.of(new SiteCopyRequestDecoder().wrapAndApplyHeader(buffer, offset, messageHeader));
        if (Claim.of(request.credentials()).isSigned()) {
            authenticator.copy(source, request, () -> places(source).begin(
                () -> CopyJob.forReader(aeron, request, System.nanoTime(), config)));
        } else {
            places(source).begin(() -> CopyJob.of(aeron, request, System.nanoTime(), config));
        }
    }

    /**
     * A leader that has applied the start of its own term has applied every acknowledged command. A new exchange does
     * not respond until it has its logic version, and the requester retries.
     */
    private void query(final String source, final StateRequest request) {
        if (probe.role(state.standing()) == Beacon.LEADER && state.leader() == config.member()
            && !state.firstStart().isWaiting()) {
            authenticator.state(source, request, key -> sendPage(source, request, key),
                refusal -> sendRefusal(source, request, refusal));
        }
    }

    private void sendPage(final String source, final StateRequest request, final ParticipantKey key) {
        final long nowNs = System.nanoTime();
        final boolean isOfSession = SessionTopic.parse(request.topic()) != null;
        final InquirySlots places = isOfSession ? ofSessions : places(source);
        final StateJob.Read read = new StateJob.Read(request, key.participant(),
            () -> isOfSession ? pages.ofSession(request, key) : pages.ofOperator(request, key));
        if (!places.continues(job -> job instanceof StateJob open && open.takes(read, nowNs))) {
            places.begin(() -> new StateJob(aeron, read, nowNs));
        }
    }

    private void sendRefusal(final String source, final StateRequest request, final String refusal) {
        final StateJob.Read read =
            new StateJob.Read(request, 0, () -> CompletableFuture.failedFuture(new EverbookException(refusal)));
        places(source).begin(() -> new StateJob(aeron, read, System.nanoTime()));
    }

    private JournalReader journal() {
        if (journal == null && state.read().sequence() > 0) {
            journal = JournalReader.open(journalDirectory);
        }
        return journal;
    }
}
