package io.everbook.gateway.json;

/** The errors of the JSON API, each with its HTTP status and Binance's error code. */
public enum ApiError {
    UNAVAILABLE(503, -1001),
    TOO_MANY_REQUESTS(429, -1003),
    IN_DOUBT(503, -1007),
    BUSY(503, -1008),
    FILTER(400, -1013),
    TOO_MANY_ORDERS(429, -1015),
    UNSUPPORTED(404, -1020),
    OUTSIDE_WINDOW(400, -1021),
    MALFORMED(400, -1100),
    TOO_LARGE(413, -1101),
    TOO_SLOW(408, -1101),
    MISSING(400, -1102),
    UNREAD(400, -1104),
    PRECISION(400, -1111),
    UNKNOWN_SYMBOL(400, -1121),
    NO_SUCH_LISTEN_KEY(400, -1125),
    TOO_MANY_SUBSCRIPTIONS(400, -1191),
    INVALID_TIME_UNIT(400, -1194),
    WRONG_SYMBOL_STATUS(400, -1220),
    ORDER_REJECTED(400, -2010),
    CANCEL_REJECTED(400, -2011),
    NO_SUCH_ORDER(400, -2013),
    KEY_FORMAT(401, -2014),
    KEY_REJECTED(401, -2015),
    REPLACE_PARTLY_FAILED(409, -2021),
    REPLACE_FAILED(400, -2022),
    ARCHIVED(400, -2026),
    SUBSCRIPTION_ACTIVE(400, -2035),
    SUBSCRIPTION_INACTIVE(400, -2036),
    AMEND_REJECTED(400, -2038),
    WRONG_CLIENT_ID(400, -2039),
    NO_REFERENCE_PRICE(400, -2043);

    private final int status;
    private final int code;

    ApiError(final int status, final int code) {
        this.status = status;
        this.code = code;
    }

    int status() {
        return status;
    }

    /** {@return Binance's error code} */
    public int code() {
        return code;
    }

    public ApiException of(final String message) {
        return new ApiException(this, message, null);
    }

    /** Returns an error that says when the request may be sent again. */
    ApiException retryIn(final long delayMs, final String message) {
        final long nowMs = System.currentTimeMillis();
        return new ApiException(this, message,
            Json.object("serverTime", Json.timeMs(nowMs), "retryAfter", Json.timeMs(nowMs + delayMs)));
    }

    /** Throws this error unless the condition holds. */
    public void unless(final boolean holds, final String message) {
        if (!holds) {
            throw of(message);
        }
    }
}
