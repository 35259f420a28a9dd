package io.everbook.gateway.json;

import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Symbol;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the parameters that market data requests have in common. This class is stateless. */
final class MarketParams {
    private static final Pattern ZONE = Pattern.compile("([-+ ]?)(\\d{1,2})(?::([0-5]\\d))?");
    private static final Pattern WINDOW = Pattern.compile("([1-9]|[1-5]\\d)m|([1-9]|1\\d|2[0-3])h|[1-7]d");
    private static final Pattern LIST_SYNTAX = Pattern.compile("[\\[\\]\" ]");

    private MarketParams() {
    }

    /** Reads interval and timeZone. */
    static Interval interval(final Params params) {
        return Interval.of(params.requiredWord("interval", Interval.NAMES.split("\\|")), offsetMs(params));
    }

    /** Reads timeZone. A plus sign that was not URL-encoded arrives as a space. */
    static long offsetMs(final Params params) {
        final String zone = params.text("timeZone", "0");
        final Matcher parts = ZONE.matcher(zone);
        if (parts.matches()) {
            final boolean isWest = "-".equals(parts.group(1));
            final long offsetMs = Long.parseLong(parts.group(2)) * Candles.HOUR
                + (parts.group(3) == null ? 0 : Long.parseLong(parts.group(3)) * Candles.MINUTE);
            if (offsetMs <= (isWest ? 12 : 14) * Candles.HOUR) {
                return isWest ? -offsetMs : offsetMs;
            }
        }
        throw Params.malformed("timeZone", "is " + Memo.printable(zone) + ", but must be from -12:00 to +14:00");
    }

    static long windowMs(final Params params) {
        final String size = params.text("windowSize", "1d");
        if (!WINDOW.matcher(size).matches()) {
            throw Params.malformed("windowSize",
                "is " + Memo.printable(size) + ", but must be 1m to 59m, 1h to 23h or 1d to 7d");
        }
        return Interval.lengthOf(size);
    }

    /** Returns the number of symbols that a request names, without reading them; 0 if it asks for all. */
    static int count(final Params params) {
        return params.has("symbols") ? list(params.peek("symbols")).size() : params.has("symbol") ? 1 : 0;
    }

    /** Splits a JSON array of names, or a single name. */
    static List<String> list(final String text) {
        return Stream.of(LIST_SYNTAX.matcher(text).replaceAll("").split(",", -1)).distinct().toList();
    }

    /** Reads symbol, which must have the symbolStatus if that is given. */
    static Symbol symbol(final Params params, final ExchangeView exchange) {
        final Symbol symbol = params.symbol(exchange);
        ApiError.WRONG_SYMBOL_STATUS.unless(statusFilter(params, exchange).test(symbol),
            "The symbol's status does not match the requested symbolStatus.");
        return symbol;
    }

    /** Reads symbol or symbols, and symbolStatus. The default is all symbols. */
    static List<Symbol> symbols(final Params params, final ExchangeView exchange) {
        if (params.has("symbol")) {
            return List.of(symbol(params, exchange));
        }
        final List<Symbol> symbols = params.has("symbols")
            ? list(params.text("symbols")).stream().map(name -> params.find(exchange, name)).toList()
            : params.symbolOrAll(exchange);
        return symbols.stream().filter(statusFilter(params, exchange)).toList();
    }

    private static Predicate<Symbol> statusFilter(final Params params, final ExchangeView exchange) {
        final boolean isGiven = params.has("symbolStatus");
        final String status = params.word("symbolStatus", "TRADING", "HALT", "BREAK", "PRE_TRADING", "AUCTION_MATCH");
        return symbol -> !isGiven || status(exchange, symbol).equals(status);
    }

    /** Whether the spot API shows a symbol. */
    static boolean isSpot(final ExchangeView exchange, final Symbol symbol) {
        return symbol.isNamed() && !exchange.isPerpetual(symbol.id());
    }

    /** Returns Binance's word for a symbol's state. */
    static String status(final ExchangeView exchange, final Symbol symbol) {
        final boolean showsAuctions = exchange.symbols().style().hasAuctionStatuses();
        return switch (exchange.view().instrument(symbol.id()).state()) {
            case HALTED, CANCEL_ONLY -> "HALT";
            case CONTINUOUS, LIMIT_ONLY -> "TRADING";
            case PRE_OPEN, POST_ONLY -> showsAuctions ? "PRE_TRADING" : "TRADING";
            case OPENING_AUCTION, CLOSING_AUCTION -> showsAuctions ? "AUCTION_MATCH" : "TRADING";
            default -> "BREAK";
        };
    }
}
