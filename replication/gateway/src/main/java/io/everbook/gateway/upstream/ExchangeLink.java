package io.everbook.gateway.upstream;

import io.everbook.gateway.checkpoint.Recovery;

import java.util.function.BiConsumer;

/**
 * Gives a venue every record, and has the commands of each session decided once and in their order. Nothing blocks.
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

    /** Starts the venue from a checkpoint or a snapshot, now or during later polls. */
    public abstract void start(Recovery recovery);

    /** Sends what waits, and takes what has come; tells how much that was. */
    public abstract int poll();

    /** Whether the venue has all that is known to be decided, and commands can be sent. */
    public abstract boolean isLevel();

    /** Whether it has fallen behind recently and is still receiving records, as during a large sweep. */
    public boolean isCatchingUp() {
        return false;
    }

    /** Takes a request; it is handed back, with a reason, if it will never be decided. */
    abstract void send(Request request, BiConsumer<Request, String> back);

    /** Its record has come. */
    abstract void decided(Request request);

    @Override
    public abstract void close();
}
