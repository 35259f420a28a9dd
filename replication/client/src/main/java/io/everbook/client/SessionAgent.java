package io.everbook.client;

import io.everbook.client.compact.CompactBatch;
import io.everbook.client.history.Lineage;
import io.everbook.client.link.ClusterLink;
import io.everbook.client.link.InquiryLink;
import io.everbook.protocol.AlreadyDecidedDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SessionRestatedDecoder;
import io.everbook.protocol.TestResponseDecoder;
import org.agrona.DirectBuffer;

/**
 * The state machine that keeps a session logged on to the current leader. It connects, logs on, sends queued commands,
 * resends those missing from the log, and sends test requests when nothing arrives. The client's thread drives it
 * through {@link #doWork(long)}.
 */
final class SessionAgent implements ClusterLink.Listener, EgressAdapter.Handler {
    private static final long HOLD_NS = 1_000_000_000L;
    /** The delay before reconnecting after a planned migration, by which the old members have stopped listening. */
    private static final long MOVED_NS = 100_000_000L;

    private final ClientConfig config;
    private final ClientTimeouts timeouts;
    private final ClientObserver observer;
    private final Counters counters;
    private final GuardedListener listener;
    private final ClusterLink link;
    private final SessionPublisher publisher;
    private final PendingCommands pending;
    private final EventStream events;
    private final GapFiller gapFiller;
    private final EgressAdapter egress = new EgressAdapter(this);
    private final CompactBatch received = new CompactBatch();
    private final SessionLogon logon;
    private final LogonTimer logonTimer;
    private final LivenessMonitor liveness;
    private final Backoff backoff;
    private volatile ClientState state = ClientState.CONNECTING;
    private String dropReason;
    private String stateReason = "no site has responded";
    private long nowNs;
    private long connection;
    private int leader = -1;
    private long retryNs;
    private long keepAliveNs;
    private long gapExpected;
    private long gapNs;
    private long refusedSequence;
    private boolean isGenerationKnown;
    private boolean hasMoved;
    private boolean holding;
    private long holdNs;

    SessionAgent(
        final ClientConfig config,
        final ClusterLink link,
        final InquiryLink inquiries,
        final PendingCommands pending,
        final SessionPublisher publisher,
        final GuardedListener listener,
        final Counters counters) {
        this.config = config;
        this.link = link;
        this.pending = pending;
        this.publisher = publisher;
        this.listener = listener;
        this.counters = counters;
        timeouts = config.timeouts();
        observer = config.observer();
        events = new EventStream(config, listener, pending, counters);
        gapFiller = new GapFiller(config, inquiries, events, counters);
        logon = new SessionLogon(config, pending, events, listener);
        logonTimer = new LogonTimer(timeouts);
        liveness = new LivenessMonitor(timeouts, pending);
        backoff = new Backoff(timeouts);
        link.connect();
    }

    ClientState state() {
        return state;
    }

    /** Returns why the client is in its state, or why the previous connection failed, for error messages. */
    String stateReason() {
        return stateReason;
    }

    void tap(final GuardedListener.Tap tap) {
        listener.tap(tap);
    }

    int leader() {
        return leader;
    }

    SessionLogon logon() {
        return logon;
    }

    EventStream events() {
        return events;
    }

    /** Returns the highest sequence that the client has seen. */
    long seenSequence() {
        return Math.max(refusedSequence, Math.max(logon.answer().sequence(), events.deliveredSequence()));
    }

    /** Returns whether sending is suspended because a switchover is imminent. */
    boolean isHolding() {
        return holding;
    }

    int doWork(final long now) {
        nowNs = now;
        liveness.polled(now);
        holding = holding && now - holdNs < 0;
        int work = link.poll(this);
        if (null != dropReason) {
            dropConnection();
        }
        if (!state.isFinal()) {
            work += gapFiller.poll(now);
            work += pollState();
            checkForDeleted();
        }
        return work;
    }

    void close(final long now) {
        if (ClientState.LOGGED_ON == state) {
            send();
        }
        state(ClientState.CLOSED, now, "closed by the application");
    }

    /** Handles deleted records. Retention can also delete the record of the session's current logon. */
    private void checkForDeleted() {
        if (gapFiller.isDeleted() && isListening()) {
            if (gapFiller.renews()) {
                drop("the sites have deleted the record of this logon or the records of the missed events");
            } else {
                end(ClientState.DIVERGED, "the sites have deleted the records of missed events from " + events.next()
                    + " on: query the outcomes of the commands, then start a client with resumeFromEvent(NEW_EVENTS)");
            }
        }
    }

    private int pollState() {
        return switch (state) {
            case BACKING_OFF -> pollBackOff();
            case LOGGING_ON -> pollLogon();
            case LOGGED_ON -> pollSession();
            case AWAITING_LEADER, CONNECTING, FENCED, DIVERGED, CLOSED -> 0;
        };
    }

    private int pollBackOff() {
        if (nowNs - retryNs < 0) {
            return 0;
        }
        link.connect();
        state(ClientState.CONNECTING, nowNs, "retrying after the backoff");
        return 1;
    }

    private int pollLogon() {
        if (!link.hasLeader()) {
            state(ClientState.AWAITING_LEADER, nowNs, "the leader was lost during the logon");
            return 1;
        }
        if (liveness.isSilent(nowNs)) {
            giveUp("no response to the logon");
            return 1;
        }
        return logonTimer.isDue(nowNs) && publisher.logon(logon.sharedGeneration(), replayFrom()) ? onLogonSent() : 0;
    }

    /** The logon asks for the missed events, which saves a round trip. */
    private long replayFrom() {
        return events.next();
    }

    private int onLogonSent() {
        if (logonTimer.sent(nowNs)) {
            counters.increment(ClientCounter.LOGON_REPEATS);
        }
        return 1;
    }

    private int pollSession() {
        if (!link.hasLeader()) {
            state(ClientState.AWAITING_LEADER, nowNs, "the leader was lost");
            return 1;
        }
        if (liveness.isTestRequestIgnored(nowNs)) {
            giveUp("no response to the test request");
            return 1;
        }
        keepAlive();
        return send() + (liveness.isTestRequestDue(nowNs) ? ask() : 0);
    }

    private void keepAlive() {
        if (nowNs - keepAliveNs >= timeouts.keepAliveIntervalNs()) {
            keepAliveNs = nowNs;
            link.keepAlive();
        }
    }

    /** Sends the queued commands if they are urgent or fill about one packet. */
    void queued(final boolean isUrgent) {
        if (isUrgent || pending.waiting() >= publisher.ordersPerMessage()) {
            send();
        }
    }

    private int send() {
        int work = 0;
        while (!holding && publisher.lost(pending.lost()) && pending.hasToSend()) {
            if (pending.holds(pending.cursor())) {
                final int sent = publisher.commands(pending);
                if (0 == sent) {
                    return work;
                }
                onSent(sent);
                work += sent;
            } else {
                pending.skip();
            }
        }
        return work;
    }

    private void onSent(final int count) {
        for (int i = 0; i < count; i++) {
            final long number = pending.cursor();
            if (pending.wasSent(number)) {
                counters.increment(ClientCounter.RESENDS);
                observer.onResent(number);
            }
            pending.sent();
        }
    }

    /** Sends a test request before it is due, and returns whether it was sent. */
    boolean askNow() {
        return ClientState.LOGGED_ON == state && ask() > 0;
    }

    private int ask() {
        liveness.asked(nowNs);
        if (!publisher.testRequest()) {
            return 0;
        }
        counters.increment(ClientCounter.TEST_REQUESTS);
        return 1;
    }

    private void logOn(final String reason) {
        logon.expectAllSent();
        logonTimer.start(nowNs);
        liveness.start(nowNs);
        state(ClientState.LOGGING_ON, nowNs, reason);
    }

    private void drop(final String reason) {
        dropReason = reason;
    }

    private void end(final ClientState last, final String reason) {
        drop(reason);
        state(last, nowNs, reason);
    }

    private void dropConnection() {
        final String reason = dropReason;
        dropReason = null;
        if (state.isFinal()) {
            link.disconnect();
        } else {
            giveUp(reason);
        }
    }

    private void giveUp(final String reason) {
        link.disconnect();
        onLost(reason);
    }

    private void backOff(final String reason) {
        logonTimer.connectionGivenUp();
        retryNs = nowNs + (hasMoved ? MOVED_NS : backoff.nextNs());
        hasMoved = false;
        state(ClientState.BACKING_OFF, nowNs, reason);
    }

    private void state(final ClientState next, final long now, final String reason) {
        final ClientState old = state;
        state = next;
        stateReason = ClientState.CONNECTING == next ? stateReason : reason;
        nowNs = now;
        observer.onState(old, next, reason);
    }

    @Override
    public void onConnected(final long id, final int member, final long term) {
        counters.increment(ClientCounter.CONNECTS);
        connection = id;
        publisher.compact(false);
        isGenerationKnown = false;
        logon.ancestry().onConnected();
        leader = member;
        observer.onConnected(id, member, term);
        logOn("connected");
    }

    @Override
    public void onConnectFailed(final String reason) {
        counters.increment(ClientCounter.CONNECT_FAILURES);
        if (config.hasStandbys() && nowNs - retryNs >= timeouts.connectTimeoutNs()) {
            // The attempt timed out without loading any site, and a standby may be promoted at any moment.
            backoff.reset();
        }
        backOff(reason);
    }

    @Override
    public void onLeaderPending() {
        liveness.received(nowNs);
    }

    @Override
    public void onNewLeader(final int member, final long term) {
        counters.increment(ClientCounter.LEADER_CHANGES);
        leader = member;
        observer.onLeaderChange(connection, member, term);
        if (!state.isFinal()) {
            logOn("the leader changed");
        }
    }

    @Override
    public void onLost(final String reason) {
        counters.increment(ClientCounter.RECONNECTS);
        if (!state.isFinal()) {
            backOff(reason);
        }
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        liveness.received(nowNs);
        if (received.decode(buffer, offset, length)) {
            publisher.compact(true);
            for (int i = 0; i < received.count(); i++) {
                egress.onMessages(received.messages(), received.offset(i), received.length(i));
            }
        } else {
            egress.onMessages(buffer, offset, length);
        }
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        if (isListening() && isGenerationKnown) {
            events.onLive(buffer, offset, length);
        }
    }

    @Override
    public void onLogonAccepted(final LogonAcceptedDecoder event) {
        if (!isListening() || event.header().session() != config.session()) {
            return;
        }
        logonTimer.answered();
        if (logon.isOutdated(event)) {
            counters.increment(ClientCounter.LOWER_GENERATIONS_REFUSED);
            link.shun(leader);
            drop("the site's generation is superseded by one already seen");
        } else if (ClientState.LOGGING_ON == state) {
            onResponse(event);
        } else if (isGenerationKnown) {
            // Within a term, a repeated logon precedes every command that was sent after it.
            if (event.epoch() != logon.answer().epoch()) {
                logon.expectAllSent();
            }
            if (continuesAfter(event.lastCommandNumber())) {
                events.reached(event.lastEventNumber(), event.lastEventSequence());
            }
        }
    }

    private boolean continuesAfter(final long lastDecided) {
        final boolean continues = logon.continuesAfter(lastDecided);
        if (!continues) {
            end(ClientState.FENCED, "another process has used the session up to command " + lastDecided
                + ": query the outcomes of the commands in flight, and compare their digests");
        }
        return continues;
    }

    private void onResponse(final LogonAcceptedDecoder event) {
        final boolean isNewGeneration = logon.isOfAnotherGeneration(event);
        switch (logon.onResponse(event)) {
            case OUTDATED -> counters.increment(ClientCounter.LOGON_REPEATS);
            case BEHIND -> end(ClientState.DIVERGED, logon.whyBehind());
            case USABLE -> onLoggedOn(event, isNewGeneration);
            default -> throw new IllegalStateException("unhandled logon verdict");
        }
    }

    private void onLoggedOn(final LogonAcceptedDecoder event, final boolean isNewGeneration) {
        if (!continuesAfter(event.lastCommandNumber())) {
            return;
        }
        if (isNewGeneration) {
            refusedSequence = 0;
            gapFiller.forget();
        }
        isGenerationKnown = true;
        counters.increment(ClientCounter.LOGONS);
        holding = false;
        backoff.reset();
        liveness.start(nowNs);
        state(ClientState.LOGGED_ON, nowNs, "logged on");
        observer.onLogonAnswered(logon.answer(), pending.first(), pending.last());
        logon.recover();
        gapFiller.onLogon(logon.answer().sequence(), leader, logon.generation());
        listener.onBlock(event.buffer(), event.offset());
    }

    @Override
    public void onTestResponse(final TestResponseDecoder event) {
        if (!isListening() || !isGenerationKnown) {
            return;
        }
        if (event.lastCommandNumber() > pending.lastSent() && !continuesAfter(event.lastCommandNumber())) {
            return;
        }
        events.reached(event.lastEventNumber(), event.lastEventSequence());
        final boolean missing = liveness.answered(event.lastCommandNumber());
        if (missing && ClientState.LOGGED_ON == state) {
            pending.sendAgainFrom(event.lastCommandNumber() + 1);
        }
        listener.onBlock(event.buffer(), event.offset());
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        final Reason reason = event.reason();
        refusedSequence = Math.max(refusedSequence, event.header().sequence());
        if (Reason.SEQUENCE_GAP == reason) {
            onGap(event.expectedCommandNumber());
        } else if (Reason.NOT_LOGGED_ON == reason) {
            onNotLoggedOn(event);
        } else if (isListening()) {
            if (ClientState.LOGGING_ON == state) {
                stateReason = "the logon was refused with " + reason;
            }
            logonTimer.postpone(nowNs + timeouts.maxBackoffNs());
            listener.onBlock(event.buffer(), event.offset());
        }
    }

    private void onGap(final long expected) {
        counters.increment(ClientCounter.SEQUENCE_GAPS);
        final boolean known = expected == gapExpected && nowNs - gapNs < timeouts.answerTimeoutNs();
        if (ClientState.LOGGED_ON == state && !known) {
            gapExpected = expected;
            gapNs = nowNs;
            pending.sendAgainFrom(expected);
        }
    }

    private void onNotLoggedOn(final CommandRefusedDecoder event) {
        if (ClientState.LOGGED_ON != state || !isListening()) {
            return;
        }
        if (logonTimer.takeStray()) {
            logOn("a delayed logon from an earlier connection was sequenced");
        } else {
            listener.onBlock(event.buffer(), event.offset());
            end(ClientState.FENCED, "another logon took the session over");
        }
    }

    @Override
    public void onAlreadyDecided(final AlreadyDecidedDecoder event) {
        counters.increment(ClientCounter.REPEATS_ANSWERED);
        observer.onAlreadyDecided(event.commandNumber(), event.decidedSequence(), event.result());
        listener.onBlock(event.buffer(), event.offset());
    }

    @Override
    public void onLeaderMoving() {
        holding = true;
        holdNs = nowNs + HOLD_NS;
    }

    @Override
    public void onExchangeMoved() {
        hasMoved = true;
        drop("the exchange has moved to other sites");
    }

    @Override
    public void onHistory(final Lineage lineage) {
        logon.ancestry().onAnnounced(lineage);
    }

    @Override
    public void onRestated(final SessionRestatedDecoder event) {
        if (event.header().session() == config.session()) {
            logon.onRestated(event);
        }
    }

    @Override
    public void onUnknown() {
        counters.increment(ClientCounter.MESSAGES_UNKNOWN);
    }

    private boolean isListening() {
        return null == dropReason;
    }
}
