package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.everbook.client.connection.Mtu;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.StatePageEncoder;
import io.everbook.site.aeron.validation.ResponseChannels;
import io.everbook.site.query.StateClient;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sends pages of the engine's state, or refusals, to one requester. It reads one page at a time, in the order of the
 * requests, and stays open for further requests. Used by the inquiry thread.
 */
final class StateJob extends InquiryJob {
    /** Twice as many as a client keeps in flight. The requester repeats a request that was dropped. */
    private static final int WAITING_MAX = 16;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final Queue<Read> reads = new ArrayDeque<>();
    private final Read first;
    /** The page of the oldest read, or null if there is no read. */
    private CompletableFuture<StateClient.Page> page;

    /** A request, its participant or 0 if it is refused, and what starts to read its page. */
    record Read(StateRequest request, int participant, Supplier<CompletableFuture<StateClient.Page>> start) {
    }

    StateJob(final Aeron aeron, final Read first, final long nowNs) {
        super(aeron, ResponseChannels.reduce(first.request.responseChannel(), first.request.responseStream())
            + Mtu.SMALL_PARAMETER, first.request.responseStream(), nowNs);
        this.first = first;
        takes(first, nowNs);
    }

    /** Accepts another authorised request from the same requester. */
    boolean takes(final Read next, final long nowNs) {
        if (next.participant != first.participant || next.request.responseStream() != first.request.responseStream()
            || !next.request.responseChannel().equals(first.request.responseChannel())) {
            return false;
        }
        if (reads.size() < WAITING_MAX
            && reads.stream().noneMatch(read -> read.request.correlationId() == next.request.correlationId())) {
            reads.add(next);
            page = page == null ? next.start.get() : page;
        }
        renew(nowNs);
        return true;
    }

    @Override
    boolean isAnswered() {
        return page == null;
    }

    @Override
    boolean answer(final ExclusivePublication to) {
        if (page != null && page.isDone() && send(to)) {
            reads.remove();
            page = reads.isEmpty() ? null : reads.element().start.get();
        }
        return false;
    }

    @Override
    public void close() {
        if (page != null) {
            page.cancel(false);
        }
        super.close();
    }

    private boolean send(final ExclusivePublication to) {
        final StateClient.Page sent = page.exceptionally(refusal ->
            new StateClient.Page(0, 0, String.valueOf(refusal.getMessage()).getBytes(StandardCharsets.UTF_8))).join();
        if (sent == null) {
            return true;
        }
        final int length = new StatePageEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(reads.element().request.correlationId()).sequence(sent.sequence()).next(sent.next())
            .result(page.isCompletedExceptionally() ? 1 : 0).pad1(0)
            .putBytes(sent.bytes(), 0, sent.bytes().length).limit();
        return to.offer(buffer, 0, length) > 0;
    }
}
