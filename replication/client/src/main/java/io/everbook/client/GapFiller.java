package io.everbook.client;

import io.everbook.api.internal.NamedFields;
import io.everbook.client.link.InquiryLink;
import io.everbook.protocol.EventReplayEndDecoder;
import io.everbook.protocol.EventReplayRequestEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReturnAddressEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Fills gaps in a session's event numbers by requesting replays from the sites in turn. It is used only by the client's
 * thread.
 */
final class GapFiller implements EgressAdapter.Handler {
    private static final int COMPLETE = 0;
    private static final int DELETED = 4;
    private static final int MOST_DOUBLINGS = 4;
    /** How long the other sites have to supply events that one site has deleted. A restart takes less. */
    private static final long DELETED_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final String[] RESULTS = {"incomplete", "not reached yet", "refused", "no such events", "deleted"};

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final EventReplayRequestEncoder request = new EventReplayRequestEncoder();
    private final ReturnAddressEncoder known = new ReturnAddressEncoder();
    private final EgressAdapter adapter = new EgressAdapter(this);
    private final InquiryLink.Listener onResponse = adapter::onMessages;
    private final InquiryLink link;
    private final EventStream events;
    private final ClientObserver observer;
    private final Counters counters;
    private final ClientTimeouts timeouts;
    private final Backoff backoff;
    private final Credentials credentials;
    private final int session;
    private long logonSequence;
    private boolean open;
    private long openedAt;
    private long openedTo;
    private boolean asked;
    private long correlationId;
    private long askedFrom;
    private long progressedTo;
    private long progressNs;
    private long nextAskNs;
    private long nowNs;
    private int site;
    private int lastLeader = -1;
    private int generation;
    private int failures;
    private int timeoutCount;
    private long deletedBy;
    private long firstDeletedNs;
    private long lastDeletedNs;
    private boolean isRenewed;
    private boolean awaitsLogon;

    GapFiller(
        final ClientConfig config, final InquiryLink link, final EventStream events, final Counters counters) {
        this.link = link;
        this.events = events;
        this.observer = config.observer();
        this.counters = counters;
        timeouts = config.timeouts();
        backoff = new Backoff(timeouts);
        credentials = config.credentials();
        session = config.session();
        correlationId = config.epochClock().nanoTime();
    }

    /** Records a logon, whose record shows which participant may read the events. Replays start at the leader. */
    void onLogon(final long sequence, final int leader, final int newest) {
        generation = newest;
        awaitsLogon = false;
        logonSequence = Math.max(logonSequence, sequence);
        deletedBy = 0;
        if (leader != lastLeader && asked && link.member(site) == lastLeader) {
            asked = false; // The former leader may be dead.
        }
        lastLeader = leader;
        for (int i = 0; i < link.sites(); i++) {
            site = link.member(i) == leader && !asked ? i : site;
        }
    }

    /** Discards replays from the previous generation, whose event numbers may now belong to other events. */
    void forget() {
        logonSequence = 0;
        if (open) {
            link.renew();
            asked = false;
            open = false;
        }
    }

    /**
     * Whether the missed events, or the record of the logon, are deleted: every site reports it, or sites have kept
     * reporting it for the whole timeout while no other site supplied the events.
     */
    boolean isDeleted() {
        return !awaitsLogon && deletedBy != 0
            && (deletedBy == (1L << link.sites()) - 1 || lastDeletedNs - firstDeletedNs >= DELETED_TIMEOUT_NS);
    }

    private void onDeleted() {
        firstDeletedNs = deletedBy == 0 ? nowNs : firstDeletedNs;
        lastDeletedNs = nowNs;
        deletedBy |= 1L << site;
    }

    /** Returns whether to try a new logon, which is done once per gap. */
    boolean renews() {
        final boolean first = !isRenewed;
        isRenewed = true;
        awaitsLogon = true;
        return first;
    }

    int poll(final long now) {
        nowNs = now;
        int work = link.poll(onResponse);
        if (events.hasGap()) {
            work += pollGap();
        } else if (open) {
            onClosed();
            work++;
        }
        return work;
    }

    private int pollGap() {
        if (!open) {
            onOpened();
        }
        if (asked) {
            awaitProgress();
        }
        return !asked && nowNs - nextAskNs >= 0 ? ask() : 0;
    }

    private void onOpened() {
        open = true;
        openedAt = events.next();
        openedTo = events.gapTo();
        nextAskNs = nowNs;
        onProgress();
        counters.increment(ClientCounter.HOLES_FOUND);
    }

    private void onProgress() {
        failures = 0;
        timeoutCount = 0;
        deletedBy = 0;
        backoff.reset();
    }

    private void onClosed() {
        open = false;
        asked = false;
        isRenewed = false;
        counters.increment(ClientCounter.HOLES_FILLED);
        observer.onFilled(openedAt, openedTo);
    }

    private void awaitProgress() {
        if (events.next() != progressedTo) {
            progressedTo = events.next();
            progressNs = nowNs;
            onProgress();
        } else if (nowNs - progressNs >= timeoutNs()) {
            timeoutCount++;
            onFailed("timed out");
        }
    }

    /** Returns the replay timeout. It doubles after each round of timeouts, to allow for distant or busy sites. */
    private long timeoutNs() {
        return timeouts.replayTimeoutNs() << Math.min(timeoutCount / link.sites(), MOST_DOUBLINGS);
    }

    private int ask() {
        final byte[] channel = link.responseChannel();
        if (null == channel || 0 == logonSequence) {
            return 0;
        }
        openedTo = Math.max(openedTo, events.gapTo());
        correlationId++;
        if (link.send(site, buffer, 0, encode(channel))) {
            onAsked();
            return 1;
        }
        backOff();
        return 0;
    }

    private int encode(final byte[] channel) {
        final byte[] proof = credentials.forRequest(channel);
        request.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(correlationId)
            .fromEvent(events.next())
            .toEvent(events.gapTo())
            .toSequence(events.gapToSequence())
            .logonSequence(logonSequence)
            .session(session)
            .responseStream(link.responseStream())
            .putResponseChannel(channel, 0, channel.length)
            .putCredentials(proof, 0, proof.length);
        if (0 == generation) {
            return request.limit();
        }
        return NamedFields.generation(known.wrapAndApplyHeader(buffer, request.limit(), messageHeader), generation)
            .responseStream(0).putResponseChannel(channel, 0, 0).putCredentials(proof, 0, 0).limit();
    }

    private void onAsked() {
        asked = true;
        askedFrom = events.next();
        progressedTo = askedFrom;
        progressNs = nowNs;
        counters.increment(ClientCounter.REPLAYS_ASKED);
        observer.onReplayAsked(link.member(site), askedFrom, events.gapTo());
    }

    private void onFailed(final String reason) {
        asked = false;
        counters.increment(ClientCounter.REPLAYS_FAILED);
        observer.onReplayFailed(link.member(site), reason);
        backOff();
    }

    private void backOff() {
        site = (site + 1) % link.sites();
        failures++;
        nextAskNs = 0 == failures % link.sites() ? nowNs + backoff.nextNs() : nowNs;
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        events.onReplayed(buffer, offset);
    }

    @Override
    public void onReplayEnd(final EventReplayEndDecoder end) {
        if (!asked || end.correlationId() != correlationId) {
            return;
        }
        if (COMPLETE == end.result() && events.next() > askedFrom) {
            asked = false;
            nextAskNs = nowNs;
            onProgress();
        } else {
            if (DELETED == end.result()) {
                onDeleted();
            }
            onFailed(end.result() >= 0 && end.result() < RESULTS.length ? RESULTS[end.result()] : "unknown result");
        }
    }

    @Override
    public void onUnknown() {
        counters.increment(ClientCounter.MESSAGES_UNKNOWN);
    }
}
