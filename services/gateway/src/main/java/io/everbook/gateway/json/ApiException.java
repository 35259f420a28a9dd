package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.protocol.Reason;

/** Thrown to end a JSON request with an error response. */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ApiError fault;
    private final int code;
    private final transient JsonObject data;

    ApiException(final ApiError fault, final String message, final JsonObject data) {
        this(fault, fault.code(), message, data);
    }

    private ApiException(final ApiError fault, final int code, final String message, final JsonObject data) {
        super(message, null, false, false);
        this.fault = fault;
        this.code = code;
        this.data = data;
    }

    /**
     * Translates the engine's reason into Binance's wording, on which client libraries match. Another session's order
     * looks exactly like one that does not exist.
     */
    public static ApiException rejected(final ApiError otherwise, final Reason reason, final JsonObject order) {
        final JsonObject data =
            Json.object("reason", (reason == Reason.NOT_OWNER ? Reason.UNKNOWN_ORDER : reason).name());
        final ApiException translated = switch (reason) {
            case STALE -> ApiError.OUTSIDE_WINDOW.of(Signatures.OUTSIDE);
            case UNKNOWN_INSTRUMENT -> ApiError.UNKNOWN_SYMBOL.of("Invalid symbol.");
            case BUSY -> ApiError.BUSY.of("The market is finishing earlier work. Nothing was done; send it again.");
            case NO_SPACE -> otherwise.of("The exchange is short of disk space and accepts only cancels.");
            case WORK_LIMIT -> otherwise.of("Order would have to be checked against too many orders; split it.");
            case THROTTLED -> ApiError.TOO_MANY_ORDERS.of("Too many new orders.");
            case PRICE_OFF_TICK, PRICE_BELOW_MINIMUM, PRICE_ABOVE_MAXIMUM -> filter("PRICE_FILTER");
            case QUANTITY_OFF_LOT, QUANTITY_BELOW_MINIMUM, QUANTITY_ABOVE_MAXIMUM -> filter("LOT_SIZE");
            case NOTIONAL_BELOW_MINIMUM, NOTIONAL_OVERFLOW -> filter("NOTIONAL");
            case PRICE_OUTSIDE_BAND -> filter("PERCENT_PRICE");
            case TOO_MANY_OPEN_ORDERS -> filter("MAX_NUM_ORDERS");
            case TOO_MANY_ICEBERG_PARTS -> filter("ICEBERG_PARTS");
            case TOO_MANY_PARKED_ORDERS -> filter("MAX_NUM_ALGO_ORDERS");
            case DUPLICATE_CLIENT_ORDER_ID -> otherwise.of("Duplicate order sent.");
            case INSUFFICIENT_BALANCE -> otherwise.of("Account has insufficient balance for requested action.");
            case POST_ONLY_WOULD_TRADE -> otherwise.of("Order would immediately match and take.");
            case WOULD_TRIGGER -> otherwise.of("Order would trigger immediately.");
            case MARKET_MAKER_PROTECTION -> otherwise.of("Market-maker protection has been triggered; send mmpReset.");
            case WRONG_STATE -> otherwise.of("Market is closed.");
            case UNKNOWN_ORDER, NOT_OWNER -> otherwise.of("Unknown order sent.");
            default -> otherwise.of("Rejected: " + reason + ".");
        };
        return new ApiException(translated.fault, translated.getMessage(),
            order == null ? data : Json.with(data, "order", order));
    }

    private static ApiException filter(final String name) {
        return ApiError.FILTER.of("Filter failure: " + name);
    }

    /** Returns the same error with one more field in its data. */
    ApiException with(final String name, final Object value) {
        return new ApiException(
            fault, code, getMessage(), Json.with(data == null ? new JsonObject() : data, name, value));
    }

    /** Returns the same HTTP status and data with another code and message. */
    public ApiException as(final int newCode, final String message) {
        return new ApiException(fault, newCode, message, data);
    }

    /** {@return the engine's reason, or NONE} */
    public Reason reason() {
        return data == null || !data.has("reason") ? Reason.NONE : Reason.valueOf(data.get("reason").getAsString());
    }

    /** {@return the kind of error} */
    public ApiError fault() {
        return fault;
    }

    int status() {
        return fault.status();
    }

    JsonObject json() {
        final JsonObject error = Json.object("code", code, "msg", getMessage());
        return data == null ? error : Json.with(error, "data", data);
    }
}
