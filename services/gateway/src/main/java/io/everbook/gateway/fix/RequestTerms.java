package io.everbook.gateway.fix;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import quickfix.Field;
import quickfix.FieldMap;
import quickfix.Message;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static io.everbook.gateway.fix.RequestRefusal.UNSUPPORTED;
import static java.util.Map.entry;

/**
 * Refuses a request with a term that the gateway would not follow. It lists the accepted fields, so that no field can
 * be ignored by omission. A cancel or status request for one order has no terms, and is not checked.
 */
final class RequestTerms {
    private static final int EX_DESTINATION = 100;
    private static final int SETTL_CURRENCY = 120;
    private static final int SECURITY_TYPE = 167;
    private static final int FIRST_USER_DEFINED = 5_000;
    private static final int FIRST_OF_BINANCE = 25_000;
    private static final int LAST_OF_BINANCE = 25_099;

    private static final Set<Integer> ORDER =
        Set.of(1, 11, 18, 37, 38, 40, 41, 44, 54, 59, 99, 110, 111, 126, 152, 211, 835, 836, 9090, 25001);
    /** The fields that each request's handler reads, and those that only structure the message. */
    private static final Map<String, Set<Integer>> READ = Map.ofEntries(
        entry("D", ORDER),
        entry("G", ORDER),
        entry("q", Set.of(11, 54, 530)),
        entry("AF", Set.of(1, 54, 584, 585)),
        entry("i", Set.of(1, 117, 132, 133, 134, 135, 293, 294, 295, 296, 299, 301, 302, 304, 311, 537, 893)),
        entry("Z", Set.of(1, 117, 295, 298, 301)),
        entry("a", Set.of(649, 9100, 9101, 9102)),
        entry("V", Set.of(146, 262, 263, 264, 265, 266, 267, 269, 547)),
        entry("x", Set.of(320, 559)),
        entry("e", Set.of(263, 324)),
        entry("g", Set.of(263, 335, 336)));
    private static final Set<Integer> ALWAYS_ACCEPTED = Set.of(
        55, 386, // the symbol, and the count of trading sessions
        22, 107, 207, 350, 351, 460, // descriptions of the instrument
        447, 448, 452, 453, 523, 802, 803, // parties
        58, 60, 131, 140, 229, 354, 355, 376, 526, 583, // the client's own notes and references
        377, 528, 529, 581, 582, 660); // capacities, and the kind of account
    /** The values that ask for what the exchange does anyway. */
    private static final Map<Integer, List<String>> NEUTRAL = Map.ofEntries(
        entry(21, List.of("1", "2")), // HandlInst: automated
        entry(40, List.of("2")), // OrdType of a quote: limit
        entry(63, List.of("0", "1")), // SettlType: regular, cash
        entry(77, List.of("O")), // PositionEffect: open
        entry(81, List.of("0")), // ProcessCode: regular
        entry(114, List.of("N")), // LocateReqd
        entry(121, List.of("N")), // ForexReq
        entry(231, List.of("1")), // ContractMultiplier
        entry(263, List.of("0")), // SubscriptionRequestType of a security list: snapshot
        entry(336, List.of("1")), // TradingSessionID
        entry(338, List.of("1")), // TradSesMethod: electronic
        entry(339, List.of("3")), // TradSesMode: production
        entry(423, List.of("2")), // PriceType: per unit
        entry(427, List.of("0")), // GTBookingInst: on the day of execution
        entry(544, List.of("1")), // CashMargin: cash
        entry(546, List.of("1")), // Scope: local
        entry(589, List.of("0")), // DayBookingInst: automatic
        entry(590, List.of("0")), // BookingUnit: each execution
        entry(775, List.of("0")), // BookingType: regular
        entry(837, List.of("0")), // PegLimitType: or better
        entry(840, List.of("1")), // PegScope: local
        entry(854, List.of("0"))); // QtyType: units
    /** User-defined fields that have a meaning in some message here, and so are not the client's own. */
    private static final Set<Integer> OWN =
        Set.of(Tags.CANCEL_ON_DISCONNECT, Tags.AFTER_EXEC_ID, DropCopy.TEMPORARY_NUMBERS, RequestFields.STOP_TRIGGER,
            9100, 9101, 9102); // market-maker protection

    private final ExchangeView exchange;
    private final Message request;
    private final Set<Integer> read;
    private final boolean isForAllSymbols;

    private RequestTerms(final ExchangeView exchange, final Message request) {
        this.exchange = exchange;
        this.request = request;
        read = READ.get(text(request.getHeader(), Tags.MSG_TYPE));
        isForAllSymbols = "7".equals(text(request, Tags.MASS_CANCEL_REQUEST_TYPE))
            || "7".equals(text(request, OrderTags.MASS_STATUS_REQ_TYPE))
            || "4".equals(text(request, OrderTags.QUOTE_CANCEL_TYPE))
            || "4".equals(text(request, Tags.SECURITY_LIST_REQUEST_TYPE));
    }

    /** Returns the refusal for the first term that would not be followed, or null. */
    static RequestRefusal refusal(final ExchangeView exchange, final Message request) {
        final RequestTerms terms = new RequestTerms(exchange, request);
        try {
            if (terms.read != null) {
                terms.check(request);
            }
            return null;
        } catch (final RequestRefusal ex) {
            return ex;
        }
    }

    private void check(final FieldMap fields) {
        // Some engines must fill Symbol with a placeholder such as [N/A].
        RequestRefusal.require(!isForAllSymbols || exchange.symbols().find(text(fields, Tags.SYMBOL)) == null,
            UNSUPPORTED, "Symbol (55) contradicts a request for all symbols");
        for (final Iterator<Field<?>> each = fields.iterator(); each.hasNext();) {
            final int tag = each.next().getTag();
            if (!read.contains(tag) && !ALWAYS_ACCEPTED.contains(tag) && !isClientsOwn(tag)) {
                checkValue(fields, tag);
            }
            if (fields.hasGroup(tag)) {
                fields.getGroups(tag).forEach(this::check);
            }
        }
    }

    private static boolean isClientsOwn(final int tag) {
        return tag >= FIRST_USER_DEFINED && !OWN.contains(tag) && (tag < FIRST_OF_BINANCE || tag > LAST_OF_BINANCE);
    }

    private void checkValue(final FieldMap fields, final int tag) {
        switch (tag) {
            case Tags.CURRENCY, OrderTags.SECURITY_ID -> symbol(fields, tag);
            case SETTL_CURRENCY -> requireOneOf(fields, tag, List.of(symbol(fields, tag).quote()));
            case SECURITY_TYPE -> requireOneOf(fields, tag,
                exchange.isPerpetual(symbol(fields, tag).id()) ? List.of("FUT") : List.of("FOR", "CS", "NONE"));
            case EX_DESTINATION -> requireOneOf(fields, tag, List.of(text(request.getHeader(), Tags.TARGET_COMP_ID)));
            default -> requireOneOf(fields, tag, NEUTRAL.getOrDefault(tag, List.of()));
        }
    }

    /** Returns the instrument that a field describes, after checking its SecurityID and Currency. */
    private Symbol symbol(final FieldMap fields, final int tag) {
        RequestRefusal.require(fields.isSetField(Tags.SYMBOL), UNSUPPORTED, "tag " + tag + " needs Symbol (55)");
        return new RequestFields(exchange.symbols(), fields).symbol();
    }

    private static void requireOneOf(final FieldMap fields, final int tag, final List<String> values) {
        if (!values.contains(text(fields, tag))) {
            throw new RequestRefusal(UNSUPPORTED, "tag " + tag
                + (values.isEmpty() ? " is not supported" : " must be absent or " + String.join(" or ", values)));
        }
    }

    private static String text(final FieldMap fields, final int tag) {
        return fields.getOptionalString(tag).orElse("");
    }
}
