package io.everbook.gateway.json;

import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Memo;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a market data stream's name.
 *
 * @param pair the symbol in upper case, or null for a stream of all symbols.
 * @param kind the content, such as depth5 or kline_1d@+08:00, without the update speed.
 */
record StreamName(String pair, String kind) {
    static final String KLINE = "kline_";
    static final String UTC_8 = "@+08:00";
    static final String MARK_PRICE = "markPrice";
    static final String LIQUIDATIONS = "forceOrder";
    static final String ALL_BOOK_TICKERS = "!bookTicker";

    private static final String OF_BOTH =
        "miniTicker|ticker|ticker_1h|ticker_4h|ticker_1d|" + MARK_PRICE + '|' + LIQUIDATIONS;
    private static final String SPEED = "(?:@(?:0|100|250|500|1000)ms|@[13]s)?";
    private static final Pattern OF_ALL = Pattern.compile("!(" + OF_BOTH + ")@arr" + SPEED);
    private static final Pattern OF_ONE = Pattern.compile(
        "([a-z0-9._-]+)@(trade|aggTrade|bookTicker|depth(?:5|10|20)?|avgPrice|referencePrice|" + OF_BOTH + '|' + KLINE
        + "(?:" + Interval.NAMES + ")(?:" + Pattern.quote(UTC_8) + ")?)" + SPEED);

    boolean isOnlyOfFutures() {
        return MARK_PRICE.equals(kind) || LIQUIDATIONS.equals(kind);
    }

    static StreamName of(final String name) {
        final Matcher one = OF_ONE.matcher(name);
        if (one.matches()) {
            return new StreamName(one.group(1).toUpperCase(Locale.ROOT), one.group(2));
        }
        final Matcher all = OF_ALL.matcher(name);
        if (all.matches()) {
            return new StreamName(null, all.group(1));
        }
        if (ALL_BOOK_TICKERS.equals(name)) {
            return new StreamName(null, name);
        }
        throw ApiError.MALFORMED.of("There is no stream " + Memo.printable(name) + ".");
    }
}
