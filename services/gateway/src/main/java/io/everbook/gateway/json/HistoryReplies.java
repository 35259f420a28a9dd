package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.gateway.history.HistoryException;
import io.everbook.gateway.history.HistoryQueries;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.proxy.Addresses;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads the paging parameters of history requests, and has their results computed and encoded on query threads. The
 * functions that it is given run there, so they may use only immutable values. It is used by the gateway's thread.
 */
public final class HistoryReplies {
    private static final int ROWS = 500;
    private static final int ROWS_MAX = 1_000;
    private static final int FUTURES_CANDLES_MAX = 1_500;
    private static final int PAGES_MAX = 1_000_000;

    private final HistoryQueries queries;

    /** Creates an instance, which has no state of its own. */
    public HistoryReplies(final HistoryQueries queries) {
        this.queries = queries;
    }

    /** Whether the gateway has a history database. */
    public boolean hasDatabase() {
        return queries.hasDatabase();
    }

    /** Reads the limit, and the id parameter unless it is null. They must be the last parameters that are read. */
    public Page page(final Params params, final String fromId, final boolean hasTimes) {
        return page(params, fromId, hasTimes, ROWS_MAX);
    }

    /** Also reads a page number, for a list without a first id: any number of its rows can have one time. */
    public Page numberedPage(final Params params) {
        final long number = params.whole("page", 1);
        if (number < 1 || number > PAGES_MAX) {
            throw Params.malformed("page", "is " + number + ", but must be from 1 to " + PAGES_MAX);
        }
        final Page first = page(params, null, true);
        return new Page(
            Page.NONE, first.startNs(), first.endNs(), first.limit(), first.sinceNs(), (number - 1) * first.limit());
    }

    Page candlePage(final Params params) {
        return page(params, null, true, params.isForFutures ? FUTURES_CANDLES_MAX : ROWS_MAX);
    }

    private Page page(final Params params, final String fromId, final boolean hasTimes, final int rowsMax) {
        final long start = hasTimes ? params.whole("startTime", Page.NONE) : Page.NONE;
        final Page page = new Page(fromId == null ? Page.NONE : params.whole(fromId, Page.NONE),
            start == Page.NONE ? Page.NONE : Params.nanos(start), hasTimes ? params.lastNs("endTime") : Long.MAX_VALUE,
            params.limit(ROWS, rowsMax), start == Page.NONE ? queries.sinceNs() : 0);
        if (page.limit() == 0) {
            throw Params.malformed("limit", "is 0, but must be from 1 to " + rowsMax);
        }
        params.requireAllRead();
        return page;
    }

    /** Replies with a result that needs no database. */
    public void fromMemory(final ApiRequest call, final Supplier<JsonElement> result) {
        final boolean usesMicros = call.usesMicros();
        queries.compute(caller(call), () -> encode(call, result, usesMicros), Runnable::run,
            failure -> call.failUntranslated(error(failure)));
    }

    public void fromDatabase(final ApiRequest call, final Function<HistoryReader, JsonElement> result) {
        fromDatabase(call, result, HistoryReplies::error);
    }

    void fromDatabase(
        final ApiRequest call, final Function<HistoryReader, JsonElement> result,
        final Function<HistoryException, ApiException> error) {
        final boolean usesMicros = call.usesMicros();
        queries.read(caller(call), reader -> encode(call, () -> result.apply(reader), usesMicros), Runnable::run,
            failure -> call.failUntranslated(error.apply(failure)));
    }

    private static Runnable encode(
        final ApiRequest call, final Supplier<JsonElement> result, final boolean usesMicros) {
        try {
            final JsonElement encoded = JsonText.encodedOnce(result);
            // The first use encodes it, so the gateway's thread only copies the text.
            Json.text(encoded, usesMicros);
            return () -> call.reply(encoded);
        } catch (final ApiException ex) {
            return () -> call.failUntranslated(ex);
        }
    }

    private static HistoryQueries.Caller caller(final ApiRequest call) {
        return call.customer == null
            ? new HistoryQueries.Caller(HistoryQueries.Audience.PUBLIC, Addresses.group(call.address))
            : new HistoryQueries.Caller(HistoryQueries.Audience.CUSTOMER, call.customer.key().participant());
    }

    static ApiException error(final HistoryException failure) {
        return switch (failure.kind()) {
            case UNAVAILABLE -> ApiError.UNAVAILABLE.of(failure.getMessage());
            case BUSY -> ApiError.BUSY.of(failure.getMessage());
            case INCOMPLETE -> ApiError.ARCHIVED.of(failure.getMessage())
                .with("completeSince", Json.timeMs(failure.completeSinceMs()));
        };
    }
}
