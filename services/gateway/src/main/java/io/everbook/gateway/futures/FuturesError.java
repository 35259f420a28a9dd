package io.everbook.gateway.futures;

import io.everbook.gateway.json.ApiError;
import io.everbook.gateway.json.ApiException;

/**
 * The error codes that Binance's futures API adds to those of its spot API. All have HTTP status 400.
 * <p>
 * ccxt knows some of these codes only for Binance's own host names. It recognises the spot API's messages on any host,
 * so rejections keep them.
 */
enum FuturesError {
    MARGIN_INSUFFICIENT(-2019),
    WOULD_TRIGGER(-2021),
    POSITION_LIMIT(-2027),
    LEVERAGE_TOO_LOW(-2028),
    INVALID_LEVERAGE(-4028),
    TOO_MANY_STOPS(-4045),
    SAME_MARGIN_TYPE(-4046),
    HAS_ORDERS(-4047),
    HAS_POSITION(-4048),
    NOT_ISOLATED(-4049),
    CROSS_BALANCE_INSUFFICIENT(-4050),
    ISOLATED_BALANCE_INSUFFICIENT(-4051),
    NO_POSITION(-4054),
    AMOUNT_NOT_POSITIVE(-4055),
    HEDGE_MODE(-4061),
    NEEDS_ALGO_ROUTE(-4120),
    CANNOT_CLOSE_POSITION(-4136),
    WOULD_TAKE(-5022);

    private final int code;

    FuturesError(final int code) {
        this.code = code;
    }

    /** Translates the spot API's error for a new order or an amend. */
    static ApiException ofOrder(final ApiException spot) {
        final String message = spot.getMessage();
        return switch (spot.reason()) {
            case INSUFFICIENT_BALANCE -> MARGIN_INSUFFICIENT.from(spot, message);
            case WOULD_TRIGGER -> WOULD_TRIGGER.from(spot, message);
            case POST_ONLY_WOULD_TRADE -> WOULD_TAKE.from(spot, message);
            case POSITION_LIMIT ->
                POSITION_LIMIT.from(spot, "Exceeded the maximum allowable position at current leverage.");
            case TOO_MANY_PARKED_ORDERS -> TOO_MANY_STOPS.from(spot, "Reach max stop order limit.");
            case WOULD_NOT_REDUCE -> spot.as(ApiError.ORDER_REJECTED.code(), "ReduceOnly Order is rejected.");
            case NO_REFERENCE -> spot.as(ApiError.ORDER_REJECTED.code(), "The symbol has no current mark price.");
            case UNKNOWN_ORDER -> spot.as(ApiError.NO_SUCH_ORDER.code(), "Order does not exist.");
            default ->
                spot.fault() == ApiError.AMEND_REJECTED ? spot.as(ApiError.ORDER_REJECTED.code(), message) : spot;
        };
    }

    static ApiException ofMarginType(final ApiException error) {
        return switch (error.reason()) {
            case OPEN_POSITIONS, ACCOUNT_NOT_EMPTY ->
                HAS_POSITION.from(error, "Margin type cannot be changed while there is a position or a debt.");
            case ACCOUNT_IN_USE -> HAS_ORDERS.from(error, "Margin type cannot be changed while there are open orders.");
            default -> error;
        };
    }

    static ApiException ofMarginMove(final ApiException error, final boolean adds) {
        return switch (error.reason()) {
            case INSUFFICIENT_BALANCE -> adds ? CROSS_BALANCE_INSUFFICIENT.from(error, "Cross balance insufficient.")
                : ISOLATED_BALANCE_INSUFFICIENT.from(error, "Isolated balance insufficient.");
            case INVALID_COMBINATION -> NO_POSITION.from(error, "There is no position or order to add margin to.");
            default -> error;
        };
    }

    ApiException from(final ApiException cause, final String message) {
        return cause.as(code, message);
    }

    void unless(final boolean holds, final String message) {
        if (!holds) {
            throw from(ApiError.MALFORMED.of(message), message);
        }
    }
}
