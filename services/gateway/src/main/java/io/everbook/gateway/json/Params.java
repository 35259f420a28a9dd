package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Symbol;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The parameters of a request. One that no handler reads is an error, so that nothing is ignored. */
public final class Params {
    static final Pattern WHOLE = Pattern.compile("\\d{1,18}");
    /** Larger times are microseconds: this is the year 5138 in milliseconds, and 1973 in microseconds. */
    private static final long MILLIS_MAX = 100_000_000_000_000L;

    /** Whether the request can name only perpetuals, instead of only spot symbols. */
    boolean isForFutures;

    private final Map<String, String> unread = new TreeMap<>();

    void put(final String name, final String value) {
        if (unread.put(name, value) != null) {
            throw ApiError.MALFORMED.of("Parameter '" + Memo.printable(name) + "' was sent twice.");
        }
    }

    void putAll(final JsonObject fields) {
        fields.asMap().forEach((name, value) ->
            put(name, value.isJsonPrimitive() ? value.getAsString() : value.toString()));
    }

    /** Returns the text that a WebSocket request signs: all parameters except the signature, sorted by name. */
    String signed() {
        return unread.entrySet().stream().filter(each -> !each.getKey().equals("signature"))
            .map(each -> each.getKey() + '=' + each.getValue()).collect(Collectors.joining("&"));
    }

    /** Whether a parameter has a value that has not been read. */
    public boolean has(final String name) {
        return !peek(name).isEmpty();
    }

    /** Returns a value without marking it as read; empty if it was not sent. */
    public String peek(final String name) {
        return unread.getOrDefault(name, "");
    }

    String text(final String name, final String otherwise) {
        final String value = unread.remove(name);
        return value == null || value.isEmpty() ? otherwise : value;
    }

    String text(final String name) {
        if (!has(name)) {
            throw ApiError.MISSING.of("Mandatory parameter '" + name + "' was not sent, or is empty.");
        }
        return unread.remove(name);
    }

    /** Reads a parameter that must have one of the given values. The first value is the default. */
    public String word(final String name, final String... words) {
        final String word = text(name, words[0]);
        if (!Arrays.asList(words).contains(word)) {
            throw malformed(name, "must be one of " + String.join(", ", words));
        }
        return word;
    }

    /** Reads a mandatory parameter that must have one of the given values. */
    public String requiredWord(final String name, final String... words) {
        put(name, text(name));
        return word(name, words);
    }

    /** Reads a mandatory integer of at least 0. */
    public long whole(final String name) {
        final String text = text(name);
        if (!WHOLE.matcher(text).matches()) {
            throw malformed(name, "is not an integer");
        }
        return Long.parseLong(text);
    }

    /** Reads an optional integer of at least 0. */
    public long whole(final String name, final long otherwise) {
        if (has(name)) {
            return whole(name);
        }
        unread.remove(name);
        return otherwise;
    }

    /** Returns the last nanosecond of such a time; the end of time if it was not sent. */
    long lastNs(final String name) {
        final long time = whole(name, Long.MAX_VALUE);
        return time == Long.MAX_VALUE ? time : nanos(time + 1) - 1;
    }

    static long nanos(final long time) {
        return (time > MILLIS_MAX ? TimeUnit.MICROSECONDS : TimeUnit.MILLISECONDS).toNanos(time);
    }

    /** Reads true or false, in any case. */
    public boolean flag(final String name, final boolean otherwise) {
        put(name, text(name, String.valueOf(otherwise)).toLowerCase(Locale.ROOT));
        return "true".equals(word(name, "true", "false"));
    }

    int limit(final int otherwise, final int most) {
        return (int) Math.min(most, whole("limit", otherwise));
    }

    /** Reads a mandatory decimal as a number of units. */
    public long decimal(final String name, final Decimals decimals) {
        try {
            return decimals.parse(text(name));
        } catch (final NumberFormatException ex) {
            throw malformed(name, ex.getMessage());
        } catch (final IllegalArgumentException ex) {
            throw ApiError.PRECISION.of("Parameter '" + name + "' " + ex.getMessage() + ".");
        }
    }

    /** Reads a client order id, or uses the supplier if the parameter is absent. */
    public String name(final String name, final Supplier<String> otherwise) {
        final String id = text(name, null);
        if (id != null && !ClientIds.isName(id)) {
            throw malformed(name, "is not " + ClientIds.FORM);
        }
        return id == null ? otherwise.get() : id;
    }

    /** Reads the mandatory symbol. */
    public Symbol symbol(final ExchangeView exchange) {
        return find(exchange, text("symbol"));
    }

    /** Reads an optional symbol. The default is all symbols that the request could name. */
    public List<Symbol> symbolOrAll(final ExchangeView exchange) {
        return has("symbol") ? List.of(symbol(exchange))
            : exchange.symbols().all().stream().filter(each -> exchange.isPerpetual(each.id()) == isForFutures)
                .map(exchange.symbols()::listed).toList();
    }

    /** A perpetual is returned under the name that the request has used. */
    Symbol find(final ExchangeView exchange, final String name) {
        final Symbol symbol = isForFutures ? exchange.symbols().findPerpetual(name) : exchange.symbols().find(name);
        if (symbol != null && exchange.isPerpetual(symbol.id()) == isForFutures) {
            return symbol;
        }
        final List<String> candidates = exchange.symbols().perpetualsCalled(name).stream().map(Symbol::pair).toList();
        ApiError.UNKNOWN_SYMBOL.unless(!isForFutures || candidates.size() < 2,
            "Invalid symbol. The pair has several perpetuals; use one of " + String.join(", ", candidates) + ".");
        ApiError.UNKNOWN_SYMBOL.unless(exchange.symbols().find(name) != null, "Invalid symbol.");
        throw ApiError.UNKNOWN_SYMBOL.of(isForFutures
            ? "Invalid symbol. It is a spot symbol; use /api/v3." : "Invalid symbol. It is a perpetual; use /fapi.");
    }

    /** Throws if a parameter has not been read. */
    public void requireAllRead() {
        if (!unread.isEmpty()) {
            throw ApiError.UNREAD.of(
                "Not all sent parameters were read: " + Memo.printable(unread.keySet().toString())
                + unread.keySet().stream().map(LeftOut::parameter).distinct().collect(Collectors.joining()));
        }
    }

    /** Returns the error for an invalid value. */
    public static ApiException malformed(final String name, final String what) {
        return ApiError.MALFORMED.of("Parameter '" + name + "' " + what + ".");
    }
}
