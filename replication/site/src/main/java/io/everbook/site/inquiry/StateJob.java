package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.everbook.client.connection.Mtu;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.StatePageEncoder;
import io.everbook.site.query.StateClient;
import io.everbook.site.state.EngineReads;
import io.everbook.site.validation.ResponseChannels;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a page of the engine's state, or a refusal. The job stays open for the requester's next page. Used by the
 * inquiry thread.
 */
final class StateJob extends InquiryJob {
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private StateRequest request;
    private CompletableFuture<StateClient.Page> page;

    StateJob(
        final Aeron aeron,
        final StateRequest request,
        final CompletableFuture<StateClient.Page> page,
        final long nowNs) {
        super(aeron, ResponseChannels.reduce(request.responseChannel(), request.responseStream()) + Mtu.SMALL_PARAMETER,
            request.responseStream(), nowNs);
        this.request = request;
        this.page = page;
    }

    /** Accepts another authorised request from the same requester, which has no use for an earlier response. */
    boolean takes(final StateRequest next, final EngineReads reads, final long nowNs) {
        if (next.responseStream() != request.responseStream()
            || !next.responseChannel().equals(request.responseChannel())) {
            return false;
        }
        if (page == null || next.correlationId() != request.correlationId()) {
            request = next;
            page = reads.submit(next::read);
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
            page = null;
        }
        return false;
    }

    private boolean send(final ExclusivePublication to) {
        final StateClient.Page sent = page.exceptionally(refusal ->
            new StateClient.Page(0, 0, String.valueOf(refusal.getMessage()).getBytes(StandardCharsets.UTF_8))).join();
        if (sent == null) {
            return true;
        }
        final int length = new StatePageEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(request.correlationId()).sequence(sent.sequence()).next(sent.next())
            .result(page.isCompletedExceptionally() ? 1 : 0).pad1(0)
            .putBytes(sent.bytes(), 0, sent.bytes().length).limit();
        return to.offer(buffer, 0, length) > 0;
    }
}
