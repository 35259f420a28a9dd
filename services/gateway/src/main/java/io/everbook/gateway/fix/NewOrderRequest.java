package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.gateway.state.Symbols;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.TimeInForce;
import quickfix.Message;

import java.util.Arrays;

import static io.everbook.gateway.fix.RequestRefusal.UNSUPPORTED;
import static io.everbook.gateway.fix.RequestRefusal.require;

/** Translates a NewOrderSingle into a command. An instruction that the exchange cannot follow is refused. */
final class NewOrderRequest extends RequestFields {
    private static final int[] SPECIAL = {
        Tags.STOP_PX, Tags.MIN_QTY, Tags.MAX_FLOOR, Tags.EXPIRE_TIME, Tags.CASH_ORDER_QTY, Tags.PEG_OFFSET_VALUE,
        SELF_TRADE_PREVENTION, STOP_TRIGGER};

    NewOrderRequest(final Symbols symbols, final Message message) {
        super(symbols, message);
    }

    Command<?> command() {
        final int instrument = symbol().id();
        return isPlain() ? plain().instrument(instrument) : special().instrument(instrument);
    }

    private boolean isPlain() {
        return "12".indexOf(letter(Tags.ORD_TYPE)) >= 0 && Arrays.stream(SPECIAL).noneMatch(this::has)
            && (instructions().isEmpty() || "6".equals(instructions())) && timeInForce() != TimeInForce.GTD;
    }

    private NewOrder plain() {
        final NewOrder order = new NewOrder().clientOrderId(id(Tags.CL_ORD_ID)).account(account()).side(side())
            .quantity(quantity(Tags.ORDER_QTY)).timeInForce(timeInForce()).postOnly(!instructions().isEmpty());
        return hasLimit() ? order.limit(price(Tags.PRICE)) : order.market();
    }

    private NewSpecialOrder special() {
        final NewSpecialOrder order = typed(new NewSpecialOrder()).clientOrderId(id(Tags.CL_ORD_ID)).account(account())
            .side(side()).timeInForce(timeInForce());
        require(!has(Tags.ORDER_QTY) || !has(Tags.CASH_ORDER_QTY), UNSUPPORTED,
            "OrderQty (38) and CashOrderQty (152) are mutually exclusive");
        if (has(Tags.CASH_ORDER_QTY)) {
            order.quoteAmount(quoteAmount());
        } else {
            order.quantity(quantity(Tags.ORDER_QTY));
        }
        if (has(Tags.MAX_FLOOR)) {
            order.iceberg(quantity(Tags.MAX_FLOOR));
        }
        if (timeInForce() == TimeInForce.GTD || has(Tags.EXPIRE_TIME)) {
            require(has(Tags.EXPIRE_TIME) && timeInForce() == TimeInForce.GTD, UNSUPPORTED,
                "TimeInForce (59) 6 and ExpireTime (126) must be given together");
            order.goodTill(timeNs(Tags.EXPIRE_TIME));
        }
        if (has(SELF_TRADE_PREVENTION)) {
            order.selfTradePrevention(selfTradePrevention());
        }
        if (has(STOP_TRIGGER)) {
            order.triggerOn(stopTrigger());
        }
        return instructed(has(Tags.MIN_QTY) ? order.minQuantity(quantity(Tags.MIN_QTY)) : order);
    }

    private NewSpecialOrder instructed(final NewSpecialOrder order) {
        final String allowed = letter(Tags.ORD_TYPE) == 'P' ? "6E MPRa" : "6E ";
        for (final char instruction : instructions().toCharArray()) {
            require(allowed.indexOf(instruction) >= 0, UNSUPPORTED,
                "ExecInst (18) " + instruction + " is not supported with this OrdType");
        }
        final NewSpecialOrder passive = instructions().contains("6") ? order.postOnly() : order;
        return instructions().contains("E") ? passive.reduceOnly() : passive;
    }

    private NewSpecialOrder typed(final NewSpecialOrder order) {
        final char type = letter(Tags.ORD_TYPE);
        require(type == 'P' || !has(Tags.PEG_OFFSET_VALUE), UNSUPPORTED, "a peg needs OrdType (40) P");
        require(type != '1' && type != '2' || !has(Tags.STOP_PX), UNSUPPORTED,
            "StopPx (99) is not allowed with this OrdType (40)");
        return switch (type) {
            case '1', '2' -> hasLimit() ? order.limit(price(Tags.PRICE)) : order.market();
            case '3', '4' ->
                hasLimit() ? order.stopLimit(price(Tags.STOP_PX), price(Tags.PRICE)) : order.stop(price(Tags.STOP_PX));
            case 'J' -> has(Tags.PRICE) ? order.limitIfTouched(price(Tags.STOP_PX), price(Tags.PRICE))
                : order.marketIfTouched(price(Tags.STOP_PX));
            case 'P' -> instructions().contains("a") ? trailing(order) : pegged(order);
            default -> throw new RequestRefusal(UNSUPPORTED, "OrdType (40) must be 1, 2, 3, 4, J or P");
        };
    }

    /** Some programs send a price of 0 with their market orders. */
    private boolean hasLimit() {
        final boolean hasLimit = "24".indexOf(letter(Tags.ORD_TYPE)) >= 0;
        require(hasLimit || !has(Tags.PRICE) || price(Tags.PRICE) == 0, UNSUPPORTED,
            "Price (44) is not allowed with this OrdType (40)");
        return hasLimit;
    }

    private NewSpecialOrder trailing(final NewSpecialOrder order) {
        require("1".equals(text(Tags.PEG_OFFSET_TYPE)), UNSUPPORTED,
            "a trailing stop needs PegOffsetType (836) 1, basis points");
        require(instructions().matches("[^MPR]*") && !"1".equals(text(Tags.PEG_MOVE_TYPE)), UNSUPPORTED,
            "a trailing stop must not have M, P or R in ExecInst (18), or PegMoveType (835) 1");
        final int distance = trailingDelta();
        final NewSpecialOrder stop =
            has(Tags.PRICE) ? order.trailingLimit(distance, price(Tags.PRICE)) : order.trailing(distance);
        return has(Tags.STOP_PX) ? stop.followFrom(price(Tags.STOP_PX)) : stop;
    }

    private NewSpecialOrder pegged(final NewSpecialOrder order) {
        final String peg = instructions().replaceAll("[^MPR]", "");
        require(peg.length() == 1 && !has(Tags.STOP_PX) && text(Tags.PEG_OFFSET_TYPE).matches("0?"),
            UNSUPPORTED,
            "a peg needs one of M, P and R in ExecInst (18), no StopPx (99), and PegOffsetType (836) 0 or absent");
        order.pegged("M".equals(peg) ? PegPrice.MID : "P".equals(peg) ? PegPrice.MARKET : PegPrice.PRIMARY,
            has(Tags.PEG_OFFSET_VALUE) ? price(Tags.PEG_OFFSET_VALUE) : 0);
        final NewSpecialOrder moving = "1".equals(text(Tags.PEG_MOVE_TYPE)) ? order : order.following();
        return has(Tags.PRICE) ? moving.pegLimit(price(Tags.PRICE)) : moving;
    }
}
