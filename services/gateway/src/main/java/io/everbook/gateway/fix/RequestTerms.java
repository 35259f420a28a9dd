package io.everbook.gateway.fix;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import quickfix.Field;
import quickfix.FieldMap;
import quickfix.Message;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import static io.everbook.gateway.fix.OrderTags.SECURITY_ID;
import static io.everbook.gateway.fix.RequestRefusal.OTHER;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_SYMBOL;
import static io.everbook.gateway.fix.RequestRefusal.UNSUPPORTED;
import static io.everbook.gateway.fix.RequestRefusal.require;

/**
 * Refuses an order, a replace or a quote with a term that the gateway would not follow. A term is a field that changes
 * what is traded, at which price, or how it settles. Every other field is ignored, and so is every field of a request
 * that trades nothing, such as a cancel. {@code RequestTermsTest} holds this list against the FIX dictionary.
 */
final class RequestTerms {
    private static final int SETTL_DATE = 64;
    private static final int POSITION_EFFECT = 77;
    private static final int SETTL_CURRENCY = 120;
    private static final int SECURITY_TYPE = 167;
    private static final int CASH_MARGIN = 544;

    private static final Set<Integer> NEVER_FOLLOWED = Set.of(
        65, 200, 201, 202, 206, 232, 541, 555, 667, // another instrument than the symbol's
        226, 227, 788, 916, 917, 192, 193, 640, // a repurchase, or the second leg of a swap
        210, 468, 469, 516, // the quantity
        189, 191, 218, 236, 388, 389, 642, 643, 838, // the price
        62, 168, 367, 432, 625, 847, // the time of trading
        78, // allocations to other accounts
        Tags.CANCEL_ON_DISCONNECT, 9100, 9101, 9102, // protections, which other messages set
        25009, 25032); // Binance's trailing distance and order routing
    /** The terms that an order follows, and a quote does not. */
    private static final Set<Integer> OF_ORDERS =
        Set.of(RequestFields.STOP_TRIGGER, RequestFields.SELF_TRADE_PREVENTION);
    /** The values that ask for what the exchange does anyway. */
    private static final Map<Integer, List<String>> NEUTRAL = Map.ofEntries(
        Map.entry(63, List.of("0", "1")), // SettlType: regular, cash
        Map.entry(81, List.of("0", "1", "6")), // ProcessCode: no other broker steps in
        Map.entry(121, List.of("N")), // ForexReq
        Map.entry(228, List.of("1")), // Factor
        Map.entry(231, List.of("1")), // ContractMultiplier
        Map.entry(423, List.of("2")), // PriceType: per unit
        Map.entry(427, List.of("0")), // GTBookingInst: on the day of execution
        Map.entry(589, List.of("0")), // DayBookingInst: automatic
        Map.entry(775, List.of("0")), // BookingType: regular
        Map.entry(837, List.of("0")), // PegLimitType: or better
        Map.entry(840, List.of("1"))); // PegScope: local
    private static final Set<String> OTHER_SECURITIES = Set.of("OPT", "MLEG", "FORWARD", "REPO", "WAR");
    private static final Pattern ZERO_FRACTION = Pattern.compile("\\.0*$");

    private final ExchangeView exchange;
    private final boolean isQuote;

    private RequestTerms(final ExchangeView exchange, final boolean isQuote) {
        this.exchange = exchange;
        this.isQuote = isQuote;
    }

    /** Returns the refusal for the first term that would not be followed, or null. */
    static RequestRefusal refusal(final ExchangeView exchange, final Message request, final boolean isQuote) {
        try {
            new RequestTerms(exchange, isQuote).check(request);
            return null;
        } catch (final RequestRefusal ex) {
            return ex;
        }
    }

    private void check(final FieldMap map) {
        final RequestFields fields = new RequestFields(exchange.symbols(), map);
        for (final Iterator<Field<?>> each = map.iterator(); each.hasNext();) {
            final int tag = each.next().getTag();
            if (applies(fields, tag)) {
                check(fields, tag);
            }
            if (map.hasGroup(tag)) {
                map.getGroups(tag).forEach(this::check);
            }
        }
    }

    /** Some fields are terms only for one kind of order. */
    private static boolean applies(final RequestFields fields, final int tag) {
        return switch (tag) {
            case 837, 838, 840 -> fields.letter(Tags.ORD_TYPE) == 'P'; // details of a peg
            case 468, 469 -> fields.has(Tags.CASH_ORDER_QTY); // the rounding of an amount
            case 218, 236 -> !fields.has(Tags.PRICE); // a spread or a yield
            default -> true;
        };
    }

    private void check(final RequestFields fields, final int tag) {
        final String value = fields.text(tag);
        switch (tag) {
            case SECURITY_ID -> require(!namesAnother(value, fields.symbol()), UNKNOWN_SYMBOL,
                "SecurityID (48) contradicts Symbol (55); it must be the instrument's number or its symbol");
            case Tags.CURRENCY -> require(value.equals(fields.symbol().quote())
                || value.equals(fields.symbol().base()) && !fields.has(Tags.CASH_ORDER_QTY), OTHER,
                "Currency (15) contradicts Symbol (55)");
            case SECURITY_TYPE -> require(!OTHER_SECURITIES.contains(value)
                && !value.matches(isPerpetual(fields) ? "FOR|CS" : "FUT"), UNSUPPORTED,
                "SecurityType (167) contradicts Symbol (55)");
            case SETTL_CURRENCY -> requireOneOf(tag, value, List.of(fields.symbol().quote()));
            case SETTL_DATE -> require(value.compareTo(today()) <= 0, UNSUPPORTED,
                "SettlDate (64) is in the future, but trades settle at once");
            case CASH_MARGIN -> requireOneOf(tag, value, isPerpetual(fields) ? List.of("1", "2") : List.of("1"));
            case POSITION_EFFECT -> require(!isPerpetual(fields) || value.matches("[OF]")
                || "C".equals(value) && fields.instructions().contains("E"), UNSUPPORTED,
                "PositionEffect (77) " + value + " is not supported; to only close a position, use ExecInst (18) E");
            case Tags.ORD_TYPE -> require(!isQuote || "2".equals(value), UNSUPPORTED, "tag 40 must be absent or 2");
            default -> checkListed(tag, value);
        }
    }

    private void checkListed(final int tag, final String value) {
        if (NEVER_FOLLOWED.contains(tag) || isQuote && OF_ORDERS.contains(tag)) {
            throw new RequestRefusal(UNSUPPORTED, "tag " + tag + " is not supported");
        }
        if (NEUTRAL.containsKey(tag)) {
            requireOneOf(tag, ZERO_FRACTION.matcher(value).replaceFirst(""), NEUTRAL.get(tag));
        }
    }

    /** An id that the exchange does not know, such as an ISIN, only describes the symbol. */
    private boolean namesAnother(final String id, final Symbol symbol) {
        final Symbol named = exchange.symbols().find(id);
        final int instrument = named != null ? named.id() : id.matches("\\d{1,9}") ? Integer.parseInt(id) : 0;
        return instrument != symbol.id() && exchange.view().instrument(instrument) != null;
    }

    private boolean isPerpetual(final RequestFields fields) {
        return exchange.isPerpetual(fields.symbol().id());
    }

    /** The date in the time zone that is furthest ahead, because FIX dates are local. */
    private static String today() {
        return LocalDate.now(ZoneOffset.ofHours(14)).format(DateTimeFormatter.BASIC_ISO_DATE);
    }

    private static void requireOneOf(final int tag, final String value, final List<String> values) {
        require(values.contains(value), UNSUPPORTED,
            "tag " + tag + " must be absent or " + String.join(" or ", values));
    }
}
