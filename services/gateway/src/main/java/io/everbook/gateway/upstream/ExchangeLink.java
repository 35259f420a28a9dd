package io.everbook.gateway.upstream;

import io.everbook.gateway.checkpoint.Recovery;

import java.util.function.BiConsumer;

/**
 * Connects a gateway to its exchange. A link delivers every record to the exchange view, and ensures that each
 * session's commands are decided once and in order. No method blocks. It is used only by the gateway's thread.
 */
public abstract sealed class ExchangeLink implements AutoCloseable permits ClusterExchangeLink, EmbeddedExchangeLink {
    private final GatewayRemarks remarks;

    ExchangeLink(final GatewayRemarks remarks) {
        this.remarks = remarks;
    }

    /** Returns the sender of the gateway's own commands. */
    public final GatewayRemarks remarks() {
        return remarks;
    }

    /** Starts the exchange view from a checkpoint or a snapshot, now or during later polls. */
    public abstract void start(Recovery recovery);

    /** Sends queued commands and processes received records. Returns the amount of work done. */
    public abstract int poll();

    /** Returns whether the exchange view has every known record, and commands can be sent. */
    public abstract boolean isCaughtUp();

    /** Whether it has fallen behind recently and is still receiving records, as during a large sweep. */
    public boolean isCatchingUp() {
        return false;
    }

    /** Queues a request. If it can never be decided, it is passed to the callback with a reason. */
    abstract void send(Request request, BiConsumer<Request, String> back);

    /** Called when the request's record has arrived. */
    abstract void decided(Request request);

    @Override
    public abstract void close();
}
