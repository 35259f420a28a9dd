package io.everbook.gateway.fix;

import io.everbook.api.StopTrigger;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.state.Symbols;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static io.everbook.gateway.fix.RequestRefusal.INCORRECT_QUANTITY;
import static io.everbook.gateway.fix.RequestRefusal.OTHER;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_ACCOUNT;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_SYMBOL;
import static io.everbook.gateway.fix.RequestRefusal.UNSUPPORTED;
import static io.everbook.gateway.fix.RequestRefusal.require;

/**
 * Reads the fields of a request, or of one of its groups, in the exchange's units. A value that cannot be used causes
 * a {@link RequestRefusal}.
 */
class RequestFields {
    /** FIX 4.4 has no such field. The tag and its values are those of Binance's FIX API. */
    static final int SELF_TRADE_PREVENTION = 25001;
    /** FIX 4.4 has no field for the price that triggers a stop. */
    static final int STOP_TRIGGER = 9090;

    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");
    private static final int YEAR_MIN = 1_970;
    private static final int YEAR_MAX = 2_200;

    private final Symbols symbols;
    private final FieldMap fields;
    private Symbol symbol;

    RequestFields(final Symbols symbols, final FieldMap fields) {
        this.symbols = symbols;
        this.fields = fields;
    }

    final boolean has(final int tag) {
        return fields.isSetField(tag);
    }

    /** Empty if the field is absent. */
    final String text(final int tag) {
        return fields.getOptionalString(tag).orElse("");
    }

    /** A space if the field is absent. */
    final char letter(final int tag) {
        return text(tag).isEmpty() ? ' ' : text(tag).charAt(0);
    }

    final List<RequestFields> groups(final int tag) {
        return fields.getGroups(tag).stream().map(group -> new RequestFields(symbols, group)).toList();
    }

    final Symbol symbol() {
        if (symbol == null) {
            symbol = symbols.find(text(Tags.SYMBOL));
            require(symbol != null, UNKNOWN_SYMBOL, "unknown Symbol (55)");
        }
        return symbol;
    }

    /** 0 if there is none. Clients send placeholders such as NONE before they know the id. */
    final long orderId() {
        return DIGITS.matcher(text(Tags.ORDER_ID)).matches() ? Long.parseLong(text(Tags.ORDER_ID)) : 0;
    }

    final UUID id(final int tag) {
        return ClientIds.of(text(tag));
    }

    final int account() {
        require(!has(Tags.ACCOUNT) || text(Tags.ACCOUNT).matches("\\d{1,10}")
            && Long.parseLong(text(Tags.ACCOUNT)) <= Integer.MAX_VALUE, UNKNOWN_ACCOUNT,
            "Account (1) must be the number of an account");
        return has(Tags.ACCOUNT) ? Integer.parseInt(text(Tags.ACCOUNT)) : 0;
    }

    final Side side() {
        final char side = letter(Tags.SIDE);
        require(side == '1' || side == '2', UNSUPPORTED, "Side (54) must be 1 or 2");
        return side == '1' ? Side.BUY : Side.SELL;
    }

    /** The schema uses the numbers of FIX. */
    final TimeInForce timeInForce() {
        final char value = has(Tags.TIME_IN_FORCE) ? letter(Tags.TIME_IN_FORCE) : '0';
        require("0123467".indexOf(value) >= 0, UNSUPPORTED, "TimeInForce (59) must be 0 to 4, 6 or 7");
        return TimeInForce.get((short) (value - '0'));
    }

    final SelfTradePrevention selfTradePrevention() {
        require(text(SELF_TRADE_PREVENTION).matches("[1-5]"), UNSUPPORTED,
            "SelfTradePreventionMode (25001) must be 1 to 5");
        return SelfTradePrevention.get((short) (letter(SELF_TRADE_PREVENTION) - '1'));
    }

    final StopTrigger stopTrigger() {
        require(text(STOP_TRIGGER).matches("[1-3]"), UNSUPPORTED, "StopTrigger (9090) must be 1 to 3");
        return StopTrigger.values()[letter(STOP_TRIGGER) - '1'];
    }

    final String instructions() {
        return text(Tags.EXEC_INST);
    }

    final int trailingDelta() {
        return (int) Math.min(Integer.MAX_VALUE, Math.abs(number(Tags.PEG_OFFSET_VALUE, new Decimals(0), OTHER)));
    }

    final long timeNs(final int tag) {
        try {
            final LocalDateTime time = fields.getUtcTimeStamp(tag);
            require(time.getYear() >= YEAR_MIN && time.getYear() <= YEAR_MAX, OTHER,
                "tag " + tag + " must be in the years " + YEAR_MIN + " to " + YEAR_MAX);
            return TimeUnit.SECONDS.toNanos(time.toEpochSecond(ZoneOffset.UTC)) + time.getNano();
        } catch (final FieldNotFound | FieldException | DateTimeException ex) {
            throw new RequestRefusal(OTHER, "tag " + tag + " must be a UTC timestamp");
        }
    }

    final long price(final int tag) {
        return number(tag, symbol().price(), OTHER);
    }

    final long quantity(final int tag) {
        return number(tag, symbol().quantity(), INCORRECT_QUANTITY);
    }

    final long quoteAmount() {
        return number(Tags.CASH_ORDER_QTY, symbol().quoteUnits(), INCORRECT_QUANTITY);
    }

    final long number(final int tag, final Decimals decimals, final int code) {
        try {
            return decimals.parse(text(tag));
        } catch (final IllegalArgumentException ex) {
            throw new RequestRefusal(code, "tag " + tag + " " + (has(tag) ? ex.getMessage() : "is missing"));
        }
    }
}
