package io.everbook.gateway.fix;

import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.transport.RequestMetrics.Kind;

/** Records FIX requests in the gateway's metrics. It runs on the gateway's thread. */
record FixRequestMetrics(RequestMetrics metrics) {
    /** The reasons for which neither the engine nor {@link RequestMetrics.Failure} has a name. */
    enum Rejection {
        MALFORMED, UNSUPPORTED, UNKNOWN_SYMBOL, LOGON_REFUSED, DUPLICATE_REQUEST_ID, UNKNOWN_REQUEST_ID,
        TOO_MANY_SUBSCRIPTIONS
    }

    /** Counts a request that ends now. The rejection is null if it has succeeded. */
    void record(final char type, final long receivedNs, final Enum<?> rejection) {
        final Kind kind = switch (type) {
            case 'D', 'G', 'i' -> Kind.ORDER;
            case 'F', 'q', 'Z' -> Kind.CANCEL;
            case MsgTypes.LOGON -> Kind.LOGON;
            default -> Kind.OTHER;
        };
        metrics.of(RequestMetrics.Protocol.FIX, kind).record(System.nanoTime() - receivedNs, rejection);
    }
}
