package io.everbook.gateway.fix;

import io.everbook.protocol.Reason;

/** Thrown when the gateway rejects a request without sending its command to the exchange. */
final class RequestRefusal extends RuntimeException {
    static final int UNKNOWN_SYMBOL = 1;
    static final int LIMIT_EXCEEDED = 3;
    static final int UNKNOWN_ORDER = 5;
    static final int DUPLICATE = 6;
    static final int STALE = 8;
    static final int UNSUPPORTED = 11;
    static final int INCORRECT_QUANTITY = 13;
    static final int UNKNOWN_ACCOUNT = 15;
    static final int OTHER = 99;

    private static final long serialVersionUID = 1;

    private final int code;
    private final Reason reason;

    RequestRefusal(final int code, final String text) {
        this(code, text, null);
    }

    private RequestRefusal(final int code, final String text, final Reason reason) {
        super(text, null, false, false);
        this.reason = reason;
        this.code = code;
    }

    RequestRefusal(final Reason reason) {
        this(codeOf(reason), reason.name(), reason);
    }

    /** The OrdRejReason (103), from which the reject codes of other messages are derived. */
    int code() {
        return code;
    }

    /** The reason in the metrics. */
    Enum<?> label() {
        return reason != null ? reason : switch (code) {
            case UNKNOWN_SYMBOL -> FixRequestMetrics.Rejection.UNKNOWN_SYMBOL;
            case UNSUPPORTED -> FixRequestMetrics.Rejection.UNSUPPORTED;
            case UNKNOWN_ORDER -> Reason.UNKNOWN_ORDER;
            case DUPLICATE -> Reason.DUPLICATE_CLIENT_ORDER_ID;
            case STALE -> Reason.STALE;
            case UNKNOWN_ACCOUNT -> Reason.UNKNOWN_ACCOUNT;
            default -> FixRequestMetrics.Rejection.MALFORMED;
        };
    }

    static void require(final boolean holds, final int code, final String otherwise) {
        if (!holds) {
            throw new RequestRefusal(code, otherwise);
        }
    }

    static int codeOf(final Reason reason) {
        return switch (reason) {
            case UNKNOWN_INSTRUMENT -> UNKNOWN_SYMBOL;
            case WRONG_STATE, NO_SPACE, EXTENSION_FAILED -> 2;
            case INSUFFICIENT_BALANCE, RISK_REFUSED, THROTTLED, TOO_MANY_OPEN_ORDERS, TOO_MANY, WORK_LIMIT,
                POSITION_LIMIT, TOO_MANY_ICEBERG_PARTS, TOO_MANY_PARKED_ORDERS -> LIMIT_EXCEEDED;
            case UNKNOWN_ORDER, NOT_OWNER -> UNKNOWN_ORDER;
            case DUPLICATE_CLIENT_ORDER_ID -> DUPLICATE;
            case STALE -> STALE;
            case INVALID_COMBINATION -> UNSUPPORTED;
            case QUANTITY_OFF_LOT, QUANTITY_BELOW_MINIMUM, QUANTITY_ABOVE_MAXIMUM -> INCORRECT_QUANTITY;
            case UNKNOWN_ACCOUNT, ACCOUNT_DISABLED -> UNKNOWN_ACCOUNT;
            default -> OTHER;
        };
    }
}
