package io.everbook.client;

import io.everbook.api.EverbookException;
import io.everbook.client.link.InquiryLink;
import io.everbook.client.query.PagedQueries.Page;
import io.everbook.client.query.SessionTopic;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.StatePageDecoder;
import io.everbook.protocol.StateRequestEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;

/**
 * Requests the pages of an {@link AsyncClient}'s queries from the leader's inquiry port, and repeats a request until it
 * has a response or times out.
 *
 * <p>Requests are sent only while the session is logged on. The client then knows the leader, and has discarded the
 * sequences that a promotion lost, which no site could be required to have.
 *
 * <p>Any thread may call {@link #add} and {@link #failQueued}. The client's thread calls the other methods.
 */
final class SessionQueries {
    private static final int IN_FLIGHT_MAX = 8;
    /** A request must fit into one packet. */
    private static final int MAX_ARGUMENT_LENGTH = 256;
    /** How a site without the topics of sessions begins its refusal, to a customer and to the operator. */
    private static final List<String> UNKNOWN_TOPIC =
        List.of("it requires a key of the operator", "this release does not know the topic");

    private final Queue<Request> queued = new ArrayBlockingQueue<>(AsyncClient.QUEUE_CAPACITY);
    private final List<Request> inFlight = new ArrayList<>();
    private final Queue<Runnable> completions = new ArrayDeque<>();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StatePageDecoder page = new StatePageDecoder();
    private final InquiryLink.Listener onResponse = this::onResponse;
    private final ClientConfig config;
    private final Credentials credentials;
    private final SessionAgent agent;
    private final InquiryLink link;
    private long correlationId;
    private boolean isLinkOpen;

    private static final class Request {
        private final byte[] topic;
        private final byte[] argument;
        private final long cursor;
        private final CompletableFuture<Page> future;
        private final long sinceNs;
        private long correlationId;
        private long epoch = -1;
        private long sentNs;

        Request(final String topic, final String argument, final long cursor, final CompletableFuture<Page> future,
            final long sinceNs) {
            this.topic = topic.getBytes(StandardCharsets.UTF_8);
            this.argument = argument.getBytes(StandardCharsets.UTF_8);
            this.cursor = cursor;
            this.future = future;
            this.sinceNs = sinceNs;
        }

        void fail(final String reason) {
            future.completeExceptionally(new EverbookException(reason));
        }
    }

    SessionQueries(final ClientConfig config, final SessionAgent agent, final InquiryLink link) {
        this.config = config;
        this.agent = agent;
        this.link = link;
        credentials = config.credentials();
        correlationId = config.epochClock().nanoTime();
    }

    void add(final String query, final String argument, final long cursor, final CompletableFuture<Page> future) {
        final Request request = new Request(
            new SessionTopic(config.session(), query).text(), argument, cursor, future, config.nanoClock().nanoTime());
        if (request.argument.length > MAX_ARGUMENT_LENGTH) {
            request.fail("the argument of a query has at most " + MAX_ARGUMENT_LENGTH + " bytes, but this one has "
                + request.argument.length);
        } else if (!queued.offer(request)) {
            request.fail(AsyncClient.QUEUE_CAPACITY + " queries are already waiting; try again later");
        }
    }

    boolean isBusy() {
        return !inFlight.isEmpty();
    }

    int poll(final long nowNs) {
        int work = isLinkOpen ? link.poll(onResponse) : 0;
        while (inFlight.size() < IN_FLIGHT_MAX && !queued.isEmpty()) {
            inFlight.add(queued.remove());
            isLinkOpen = true;
        }
        while (!inFlight.isEmpty() && nowNs - inFlight.get(0).sinceNs >= config.timeouts().outcomeTimeoutNs()) {
            inFlight.remove(0).fail("the query had no response within " + AsyncClient.timeout(config, agent)
                + "; check that the leader's inquiry port is reachable, and the participant's quota of queries");
            work++;
        }
        for (int i = 0; i < inFlight.size() && ClientState.LOGGED_ON == agent.state(); i++) {
            work += sendIfDue(inFlight.get(i), nowNs);
        }
        runCompletions();
        return work;
    }

    private void runCompletions() {
        while (!completions.isEmpty()) {
            completions.remove().run();
        }
    }

    /** A new leader gets a new correlation id, because the old one's response may show records that were lost. */
    private int sendIfDue(final Request request, final long nowNs) {
        final boolean isRepeat = request.epoch == agent.logon().epoch();
        if (isRepeat && nowNs - request.sentNs < config.timeouts().answerTimeoutNs()) {
            return 0;
        }
        request.correlationId = isRepeat ? request.correlationId : ++correlationId;
        final byte[] channel = link.responseChannel();
        for (int site = 0; null != channel && site < link.sites(); site++) {
            if (link.member(site) == agent.leader() && link.send(site, buffer, 0, encode(request, channel))) {
                request.epoch = agent.logon().epoch();
                request.sentNs = nowNs;
                return 1;
            }
        }
        return 0;
    }

    private int encode(final Request request, final byte[] channel) {
        final byte[] proof = credentials.forRequest(channel);
        return new StateRequestEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(request.correlationId).requiredSequence(agent.seenSequence()).cursor(request.cursor)
            .responseStream(link.responseStream()).pad1(0)
            .putResponseChannel(channel, 0, channel.length).putCredentials(proof, 0, proof.length)
            .putTopic(request.topic, 0, request.topic.length)
            .putArgument(request.argument, 0, request.argument.length).limit();
    }

    private void onResponse(final DirectBuffer message, final int offset, final int length) {
        if (!isPage(message, offset, length)) {
            return;
        }
        for (int i = 0; i < inFlight.size(); i++) {
            if (inFlight.get(i).correlationId == page.correlationId()) {
                final Request request = inFlight.remove(i);
                final byte[] bytes = new byte[page.bytesLength()];
                page.getBytes(bytes, 0, bytes.length);
                final Page read = new Page(bytes, page.next());
                completions.add(0 == page.result() ? () -> request.future.complete(read)
                    : () -> onRefused(request, new String(bytes, StandardCharsets.UTF_8)));
                return;
            }
        }
    }

    /** Validates the lengths, which the decoder trusts, and wraps the page. */
    private boolean isPage(final DirectBuffer message, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH
            || header.wrap(message, offset).schemaId() != MessageHeaderDecoder.SCHEMA_ID
            || header.templateId() != StatePageDecoder.TEMPLATE_ID
            || header.blockLength() < StatePageDecoder.BLOCK_LENGTH) {
            return false;
        }
        final int room =
            length - MessageHeaderDecoder.ENCODED_LENGTH - header.blockLength() - StatePageDecoder.bytesHeaderLength();
        return room >= 0 && page.wrapAndApplyHeader(message, offset, header).bytesLength() >= 0
            && page.bytesLength() <= room;
    }

    /** A site of an earlier release opens a stream for each refusal, so it is spared the queries that wait. */
    private void onRefused(final Request request, final String reason) {
        if (UNKNOWN_TOPIC.stream().anyMatch(reason::startsWith)) {
            final String remedy = "the leader runs a release without queries for clients; upgrade the sites";
            request.fail(remedy);
            failQueued(remedy);
        } else {
            request.fail(reason);
        }
    }

    /** Fails the queries in flight, when the client has stopped. */
    void abandon(final String reason) {
        runCompletions();
        while (!inFlight.isEmpty()) {
            inFlight.remove(0).fail(reason);
        }
    }

    void failQueued(final String reason) {
        for (Request next = queued.poll(); null != next; next = queued.poll()) {
            next.fail(reason);
        }
    }
}
