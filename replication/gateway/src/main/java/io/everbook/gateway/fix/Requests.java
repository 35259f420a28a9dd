package io.everbook.gateway.fix;

import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.gateway.venue.ClientIds;
import io.everbook.gateway.venue.Decimals;
import io.everbook.gateway.venue.Order;
import io.everbook.gateway.venue.OrderTerms;
import io.everbook.gateway.venue.Seat;
import io.everbook.gateway.venue.Symbol;
import io.everbook.gateway.venue.Venue;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import quickfix.FieldNotFound;
import quickfix.Message;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Makes a command of one request for order entry, which the dictionary has passed. Nothing that would change what an
 * order does is ignored: what the exchange can't do is refused.
 */
final class Requests {
    private static final int[] UNSUPPORTED = {
        Tags.EFFECTIVE_TIME, Tags.MAX_SHOW, Tags.DISCRETION_INST, Tags.DISCRETION_OFFSET_VALUE, Tags.EXPIRE_DATE,
        Tags.ORDER_PERCENT, Tags.TARGET_STRATEGY};
    private static final int[] SPECIAL = {
        Tags.STOP_PX, Tags.MIN_QTY, Tags.MAX_FLOOR, Tags.EXPIRE_TIME, Tags.CASH_ORDER_QTY, Tags.PEG_OFFSET_VALUE};
    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");
    private static final int YEAR_MAX = 2_200;

    private final Venue venue;
    private final int session;
    private final Message message;
    private Symbol symbol;

    /** A request that is answered without a command of its kind. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final int code;

        Refusal(final int code, final String text) {
            super(text, null, false, false);
            this.code = code;
        }

        int code() {
            return code;
        }
    }

    Requests(final Venue venue, final int session, final Message message) {
        this.venue = venue;
        this.session = session;
        this.message = message;
    }

    Command<?> command(final char type) throws FieldNotFound {
        if (type == 'q') {
            return massCancel();
        }
        findSymbol();
        for (final int tag : UNSUPPORTED) {
            require(!has(tag), Reports.UNSUPPORTED, "tag " + tag + " isn't supported");
        }
        final Command<?> command = switch (type) {
            case 'D' -> isPlain() ? plain() : special();
            case 'F' -> cancel();
            default -> amend();
        };
        return command.instrument(symbol.id());
    }

    private void findSymbol() throws FieldNotFound {
        symbol = has(Tags.SYMBOL) ? venue.symbols().find(message.getString(Tags.SYMBOL)) : null;
        require(symbol != null, Reports.UNKNOWN_SYMBOL, "unknown Symbol (55)");
    }

    private boolean isPlain() throws FieldNotFound {
        return "12".indexOf(message.getChar(Tags.ORD_TYPE)) >= 0 && Arrays.stream(SPECIAL).noneMatch(this::has)
            && (instructions().isEmpty() || "6".equals(instructions())) && timeInForce() != TimeInForce.GTD;
    }

    private NewOrder plain() throws FieldNotFound {
        final NewOrder order = new NewOrder().clientOrderId(id(Tags.CL_ORD_ID)).account(account()).side(side())
            .quantity(quantity(Tags.ORDER_QTY)).timeInForce(timeInForce()).postOnly(!instructions().isEmpty());
        return hasLimit() ? order.limit(price(Tags.PRICE)) : order.market();
    }

    private NewSpecialOrder special() throws FieldNotFound {
        final NewSpecialOrder order = typed(new NewSpecialOrder()).clientOrderId(id(Tags.CL_ORD_ID)).account(account())
            .side(side()).timeInForce(timeInForce());
        require(!has(Tags.ORDER_QTY) || !has(Tags.CASH_ORDER_QTY), Reports.UNSUPPORTED,
            "OrderQty (38) and CashOrderQty (152) exclude each other");
        if (has(Tags.CASH_ORDER_QTY)) {
            order.quoteAmount(number(Tags.CASH_ORDER_QTY, symbol.quoteUnits(), Reports.INCORRECT_QUANTITY));
        } else {
            order.quantity(quantity(Tags.ORDER_QTY));
        }
        if (has(Tags.MAX_FLOOR)) {
            order.iceberg(quantity(Tags.MAX_FLOOR));
        }
        if (timeInForce() == TimeInForce.GTD || has(Tags.EXPIRE_TIME)) {
            order.goodTill(expiry());
        }
        return instructed(has(Tags.MIN_QTY) ? order.minQuantity(quantity(Tags.MIN_QTY)) : order);
    }

    private NewSpecialOrder instructed(final NewSpecialOrder order) throws FieldNotFound {
        final String allowed = message.getChar(Tags.ORD_TYPE) == 'P' ? "6E MPRa" : "6E ";
        for (final char instruction : instructions().toCharArray()) {
            require(allowed.indexOf(instruction) >= 0, Reports.UNSUPPORTED,
                "ExecInst (18) " + instruction + " isn't supported with this OrdType");
        }
        final NewSpecialOrder passive = instructions().contains("6") ? order.postOnly() : order;
        return instructions().contains("E") ? passive.reduceOnly() : passive;
    }

    private NewSpecialOrder typed(final NewSpecialOrder order) throws FieldNotFound {
        final char type = message.getChar(Tags.ORD_TYPE);
        require(type == 'P' || !has(Tags.PEG_OFFSET_VALUE), Reports.UNSUPPORTED, "a peg needs OrdType (40) P");
        require(type != '1' && type != '2' || !has(Tags.STOP_PX), Reports.UNSUPPORTED,
            "this OrdType (40) takes no StopPx (99)");
        return switch (type) {
            case '1', '2' -> hasLimit() ? order.limit(price(Tags.PRICE)) : order.market();
            case '3', '4' ->
                hasLimit() ? order.stopLimit(price(Tags.STOP_PX), price(Tags.PRICE)) : order.stop(price(Tags.STOP_PX));
            case 'J' -> has(Tags.PRICE) ? order.limitIfTouched(price(Tags.STOP_PX), price(Tags.PRICE))
                : order.marketIfTouched(price(Tags.STOP_PX));
            case 'P' -> instructions().contains("a") ? trailing(order) : pegged(order);
            default -> throw new Refusal(Reports.UNSUPPORTED, "OrdType (40) is none of 1, 2, 3, 4, J and P");
        };
    }

    /** Some programs send a price of 0 with their market orders. */
    private boolean hasLimit() throws FieldNotFound {
        final boolean hasLimit = "24".indexOf(message.getChar(Tags.ORD_TYPE)) >= 0;
        require(hasLimit || !has(Tags.PRICE) || price(Tags.PRICE) == 0, Reports.UNSUPPORTED,
            "this OrdType (40) takes no Price (44)");
        return hasLimit;
    }

    private NewSpecialOrder trailing(final NewSpecialOrder order) throws FieldNotFound {
        require("1".equals(text(Tags.PEG_OFFSET_TYPE)), Reports.UNSUPPORTED,
            "a trailing stop needs PegOffsetType (836) 1, basis points");
        final int distance = (int) Math.min(Integer.MAX_VALUE,
            Math.abs(number(Tags.PEG_OFFSET_VALUE, new Decimals(0), Reports.OTHER)));
        final NewSpecialOrder stop =
            has(Tags.PRICE) ? order.trailingLimit(distance, price(Tags.PRICE)) : order.trailing(distance);
        return has(Tags.STOP_PX) ? stop.followFrom(price(Tags.STOP_PX)) : stop;
    }

    private NewSpecialOrder pegged(final NewSpecialOrder order) throws FieldNotFound {
        final String peg = instructions().replaceAll("[^MPR]", "");
        require(peg.length() == 1 && !has(Tags.STOP_PX) && text(Tags.PEG_OFFSET_TYPE).matches("0?"),
            Reports.UNSUPPORTED,
            "a peg needs one of M, P and R in ExecInst (18), and no offset but a price");
        order.pegged("M".equals(peg) ? PegPrice.MID : "P".equals(peg) ? PegPrice.MARKET : PegPrice.PRIMARY,
            has(Tags.PEG_OFFSET_VALUE) ? price(Tags.PEG_OFFSET_VALUE) : 0);
        final NewSpecialOrder moving = "1".equals(text(Tags.PEG_MOVE_TYPE)) ? order : order.following();
        return has(Tags.PRICE) ? moving.pegLimit(price(Tags.PRICE)) : moving;
    }

    private CancelOrder cancel() throws FieldNotFound {
        known();
        return orderId() == 0 ? new CancelOrder().clientOrderId(id(Tags.ORIG_CL_ORD_ID))
            : new CancelOrder().orderId(orderId());
    }

    private Command<?> amend() throws FieldNotFound {
        final Order known = known();
        require(known == null || Reports.ordType(known.terms().type()) == message.getChar(Tags.ORD_TYPE)
            && (!has(Tags.TIME_IN_FORCE) || timeInForce() == known.terms().timeInForce())
            && instructions().contains("6") == known.terms().isPostOnly() && !has(Tags.MIN_QTY), Reports.OTHER,
            "OrdType, TimeInForce, ExecInst and MinQty of an order can't be changed");
        final long price = has(Tags.PRICE) ? price(Tags.PRICE) : OrderTerms.NONE;
        if (!has(Tags.STOP_PX) && !has(Tags.MAX_FLOOR) && !has(Tags.EXPIRE_TIME)) {
            final AmendOrder amend = new AmendOrder().newClientOrderId(id(Tags.CL_ORD_ID)).price(price)
                .quantity(quantity(Tags.ORDER_QTY));
            return orderId() == 0 ? amend.clientOrderId(id(Tags.ORIG_CL_ORD_ID)) : amend.orderId(orderId());
        }
        final AmendSpecialOrder amend = new AmendSpecialOrder().newClientOrderId(id(Tags.CL_ORD_ID)).price(price)
            .quantity(quantity(Tags.ORDER_QTY)).stopPrice(has(Tags.STOP_PX) ? price(Tags.STOP_PX) : OrderTerms.NONE)
            .displayQuantity(has(Tags.MAX_FLOOR) ? quantity(Tags.MAX_FLOOR) : OrderTerms.NONE);
        if (has(Tags.EXPIRE_TIME)) {
            amend.goodTill(expiry());
        }
        return orderId() == 0 ? amend.clientOrderId(id(Tags.ORIG_CL_ORD_ID)) : amend.orderId(orderId());
    }

    /** The order that it names, if its record has come yet. */
    private Order known() throws FieldNotFound {
        final Seat seat = venue.seat(session);
        final Order order = orderId() == 0 ? seat.order(text(Tags.ORIG_CL_ORD_ID)) : seat.order(orderId());
        require(order == null || order.terms().side() == side(), Reports.OTHER, "Side (54) isn't the order's");
        return order;
    }

    private MassCancel massCancel() throws FieldNotFound {
        final char type = message.getChar(Tags.MASS_CANCEL_REQUEST_TYPE);
        require(type == '1' || type == '7', Reports.UNSUPPORTED, "MassCancelRequestType (530) is neither 1 nor 7");
        if (type == '1') {
            findSymbol();
        }
        final MassCancel cancel = new MassCancel().instrument(type == '1' ? symbol.id() : 0);
        return has(Tags.SIDE) ? cancel.side(side()) : cancel;
    }

    long orderId() {
        return DIGITS.matcher(text(Tags.ORDER_ID)).matches() ? Long.parseLong(text(Tags.ORDER_ID)) : 0;
    }

    private UUID id(final int tag) {
        return ClientIds.of(text(tag));
    }

    private int account() {
        require(!has(Tags.ACCOUNT) || text(Tags.ACCOUNT).matches("\\d{1,9}"), Reports.UNKNOWN_ACCOUNT,
            "Account (1) is an account's number");
        return has(Tags.ACCOUNT) ? Integer.parseInt(text(Tags.ACCOUNT)) : 0;
    }

    private Side side() throws FieldNotFound {
        final char side = message.getChar(Tags.SIDE);
        require(side == '1' || side == '2', Reports.UNSUPPORTED, "Side (54) is neither 1 nor 2");
        return side == '1' ? Side.BUY : Side.SELL;
    }

    /** The schema's numbers are FIX's. */
    private TimeInForce timeInForce() throws FieldNotFound {
        final char value = has(Tags.TIME_IN_FORCE) ? message.getChar(Tags.TIME_IN_FORCE) : '0';
        require(value != '5', Reports.UNSUPPORTED, "TimeInForce (59) 5 isn't supported");
        return TimeInForce.get((short) (value - '0'));
    }

    private long expiry() throws FieldNotFound {
        require(has(Tags.EXPIRE_TIME) && timeInForce() == TimeInForce.GTD, Reports.UNSUPPORTED,
            "TimeInForce (59) 6 and ExpireTime (126) need each other");
        final LocalDateTime time = message.getUtcTimeStamp(Tags.EXPIRE_TIME);
        require(time.getYear() <= YEAR_MAX, Reports.OTHER, "ExpireTime (126) is behind the year " + YEAR_MAX);
        return TimeUnit.SECONDS.toNanos(time.toEpochSecond(ZoneOffset.UTC)) + time.getNano();
    }

    private String instructions() {
        return text(Tags.EXEC_INST);
    }

    private long price(final int tag) {
        return number(tag, symbol.price(), Reports.OTHER);
    }

    private long quantity(final int tag) {
        return number(tag, symbol.quantity(), Reports.INCORRECT_QUANTITY);
    }

    private long number(final int tag, final Decimals decimals, final int code) {
        try {
            return decimals.parse(text(tag));
        } catch (final IllegalArgumentException ex) {
            throw new Refusal(code, "tag " + tag + " " + (has(tag) ? ex.getMessage() : "is missing"));
        }
    }

    private boolean has(final int tag) {
        return message.isSetField(tag);
    }

    private String text(final int tag) {
        return message.getOptionalString(tag).orElse("");
    }

    private static void require(final boolean holds, final int code, final String otherwise) {
        if (!holds) {
            throw new Refusal(code, otherwise);
        }
    }
}
