package io.everbook.embedded;

import io.everbook.api.internal.Internal;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lets an embedded gateway write records that belong to no session. Use it on the exchange's thread.
 *
 * @hidden
 */
@Internal
public final class GatewayAccess {
    private GatewayAccess() {
    }

    /**
     * Appends a GatewayRemark. Like a cancel, it may use the reserve of disk space.
     *
     * @param exchange the gateway's exchange.
     * @param command  the encoded command, which fills the buffer.
     */
    public static void remark(final EmbeddedExchange exchange, final UnsafeBuffer command) {
        exchange.remark(command);
    }
}
