package io.everbook.gateway.json;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * Translates the parameters of a new order into a command, and records its client order ids in a memo. It is used only
 * by the gateway's thread.
 */
final class OrderRequestParser {
    /** The memo tag of a list's client id. */
    static final int LIST_NAME = 9070;
    /** The memo tag that marks a trailing order as a take-profit, which the engine does not distinguish. */
    static final int TAKE_PROFIT = 9071;
    /** The memo tag of the client id of the cancel in a cancel-replace. */
    static final int CANCEL_NAME = 9072;
    /** The memo tags of the labels that a client may give an order. */
    static final int STRATEGY_ID = 9073;
    static final int STRATEGY_TYPE = 9074;
    static final String[] TYPES =
        {"LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT"};
    /** In the order of the schema's modes. */
    static final String[] PREVENTIONS = {"NONE", "EXPIRE_TAKER", "EXPIRE_MAKER", "EXPIRE_BOTH", "DECREMENT"};

    private static final List<String> SPECIAL = List.of(
        "quoteOrderQty", "stopPrice", "trailingDelta", "icebergQty", "selfTradePreventionMode", "reduceOnly",
        "pegPriceType");
    private static final int STRATEGY_TYPE_MIN = 1_000_000;

    private final Params params;
    private final Symbol symbol;
    private final Memo memo;
    private final List<String> chosenNames = new ArrayList<>();
    private final List<Long> prices = new ArrayList<>();
    private final List<Long> quantities = new ArrayList<>();
    /** Tests whether a price is already past the one at which a trailing order is to begin. */
    private LongPredicate isPastActivation = price -> false;

    /** The forms in which a request describes an order list. */
    enum ListKind {
        OLD_OCO, OCO, OTO, OTOCO, OPO, OPOCO
    }

    OrderRequestParser(final Params params, final Symbol symbol, final Memo memo) {
        this.params = params;
        this.symbol = symbol;
        this.memo = memo;
    }

    static String newName() {
        return new UUID(ThreadLocalRandom.current().nextLong() | Long.MIN_VALUE, ThreadLocalRandom.current().nextLong())
            .toString();
    }

    static String prevention(final SelfTradePrevention mode) {
        return PREVENTIONS[mode == SelfTradePrevention.NULL_VAL ? 0 : mode.ordinal()];
    }

    static SelfTradePrevention prevention(final Params params) {
        return SelfTradePrevention.values()[
            List.of(PREVENTIONS).indexOf(params.word("selfTradePreventionMode", PREVENTIONS))];
    }

    /** The names that the client chose. A generated name cannot be a retry. */
    List<String> chosenNames() {
        return chosenNames;
    }

    /** The engine would wait for the activation price from the other side, and so run the opposite order type. */
    void requireNotActivated(final ExchangeView exchange) {
        final Market.Trade last = exchange.market(symbol).trades().peekLast();
        if (last != null && isPastActivation.test(last.price())) {
            throw ApiException.rejected(ApiError.ORDER_REJECTED, Reason.WOULD_TRIGGER, null);
        }
    }

    /** Checks the price and lot filters of a test order, which never reaches the engine. */
    void requireFilters(final VenueView.Listing listing) {
        ApiError.FILTER.unless(fit(prices, listing.minPrice(), listing.maxPrice(), listing.tickSize()),
            "Filter failure: PRICE_FILTER");
        ApiError.FILTER.unless(fit(quantities, listing.minQuantity(), listing.maxQuantity(), listing.lotSize()),
            "Filter failure: LOT_SIZE");
    }

    private static boolean fit(final List<Long> values, final long min, final long max, final long step) {
        return values.stream().allMatch(value -> value >= min && value <= max && value % step == 0);
    }

    Command<?> order() {
        if (SPECIAL.stream().anyMatch(params::has)) {
            return special();
        }
        final String type = params.requiredWord("type", TYPES);
        if (!type.startsWith("LIMIT") && !"MARKET".equals(type)) {
            throw ApiError.MISSING.of("Mandatory parameter 'stopPrice' or 'trailingDelta' was not sent.");
        }
        readStrategy();
        final NewOrder order = new NewOrder().clientOrderId(id("newClientOrderId")).side(side("side"))
            .quantity(quantity("quantity")).timeInForce(timeInForce("timeInForce"))
                .postOnly("LIMIT_MAKER".equals(type));
        return "MARKET".equals(type) ? order.market() : order.limit(price("price"));
    }

    NewSpecialOrder special() {
        final Side side = side("side");
        final NewSpecialOrder order = typed(params.requiredWord("type", TYPES), side)
            .clientOrderId(id("newClientOrderId")).side(side).timeInForce(timeInForce("timeInForce"));
        readStrategy();
        if (params.has("quoteOrderQty")) {
            order.quoteAmount(params.decimal("quoteOrderQty", symbol.quoteUnits()));
        } else {
            order.quantity(quantity("quantity"));
        }
        if (params.has("icebergQty")) {
            final long shown = params.decimal("icebergQty", symbol.quantity());
            order.iceberg(shown == 0 ? OrderTerms.NONE : shown);
        }
        if (params.has("selfTradePreventionMode")) {
            order.selfTradePrevention(prevention(params));
        }
        return params.flag("reduceOnly", false) ? order.reduceOnly() : order;
    }

    private void readStrategy() {
        if (params.has("strategyId")) {
            memo.add(STRATEGY_ID, params.whole("strategyId"));
        }
        if (params.has("strategyType")) {
            final long type = params.whole("strategyType");
            if (type < STRATEGY_TYPE_MIN || type > Integer.MAX_VALUE) {
                throw Params.malformed("strategyType",
                    "is " + type + ", but must be from " + STRATEGY_TYPE_MIN + " to " + Integer.MAX_VALUE);
            }
            memo.add(STRATEGY_TYPE, type);
        }
    }

    private NewSpecialOrder typed(final String type, final Side side) {
        final NewSpecialOrder order = new NewSpecialOrder();
        if (params.has("pegPriceType") && type.startsWith("LIMIT")) {
            final boolean isPrimary = "PRIMARY_PEG".equals(params.word("pegPriceType", "PRIMARY_PEG", "MARKET_PEG"));
            order.pegged(isPrimary ? PegPrice.PRIMARY : PegPrice.MARKET, 0);
            return "LIMIT".equals(type) ? order : order.postOnly();
        }
        if (params.has("trailingDelta") && !type.startsWith("LIMIT") && !"MARKET".equals(type)) {
            final int distance = (int) Math.min(Integer.MAX_VALUE, params.whole("trailingDelta"));
            final NewSpecialOrder stop =
                type.endsWith("LIMIT") ? order.trailingLimit(distance, price("price")) : order.trailing(distance);
            final boolean takesProfit = type.startsWith("TAKE_PROFIT");
            memo.add(TAKE_PROFIT, takesProfit ? "Y" : null);
            if (params.has("stopPrice")) {
                final long activation = price("stopPrice");
                isPastActivation = price -> takesProfit == (side == Side.SELL) ? price > activation
                    : price < activation;
                stop.followFrom(activation);
            }
            return stop;
        }
        return switch (type) {
            case "LIMIT" -> order.limit(price("price"));
            case "LIMIT_MAKER" -> order.limit(price("price")).postOnly();
            case "STOP_LOSS" -> order.stop(price("stopPrice"));
            case "STOP_LOSS_LIMIT" -> order.stopLimit(price("stopPrice"), price("price"));
            case "TAKE_PROFIT" -> order.marketIfTouched(price("stopPrice"));
            case "TAKE_PROFIT_LIMIT" -> order.limitIfTouched(price("stopPrice"), price("price"));
            default -> order.market();
        };
    }

    /** The operator gives the quantity that a buyer of some quantity can sell again. */
    NewOrderList list(final ListKind kind, final LongUnaryOperator received) {
        if (kind == ListKind.OLD_OCO) {
            return oldOco();
        }
        if (kind == ListKind.OCO) {
            final Side side = side("side");
            final long quantity = quantity("quantity");
            final List<OrderLeg> pair = pair("above", "below", side, quantity);
            return new NewOrderList().oco(pair.get(0), pair.get(1));
        }
        final boolean paysOther = kind == ListKind.OPO || kind == ListKind.OPOCO;
        final long workingQuantity = quantity("workingQuantity");
        final Side workingSide = side("workingSide");
        final OrderLeg working = leg("working", workingSide, workingQuantity);
        final Side side = side("pendingSide");
        ApiError.MALFORMED.unless(!paysOther || workingSide == Side.BUY && side == Side.SELL,
            "In this list, 'workingSide' must be BUY and 'pendingSide' must be SELL.");
        final long quantity = paysOther ? received.applyAsLong(workingQuantity) : quantity("pendingQuantity");
        if (kind == ListKind.OTO || kind == ListKind.OPO) {
            return new NewOrderList().oto(working, leg("pending", side, quantity));
        }
        final List<OrderLeg> pair = pair("pendingAbove", "pendingBelow", side, quantity);
        return new NewOrderList().otoco(working, pair.get(0), pair.get(1));
    }

    private NewOrderList oldOco() {
        final Side side = side("side");
        final long quantity = quantity("quantity");
        final OrderLeg limit = new OrderLeg().clientOrderId(id("limitClientOrderId")).side(side).quantity(quantity)
            .limit(price("price")).postOnly(true);
        final OrderLeg stop = new OrderLeg().clientOrderId(id("stopClientOrderId")).side(side).quantity(quantity)
            .timeInForce(timeInForce("stopLimitTimeInForce"));
        return new NewOrderList().oco(limit, params.has("stopLimitPrice")
            ? stop.stopLimit(price("stopPrice"), price("stopLimitPrice")) : stop.stop(price("stopPrice")));
    }

    /** The engine takes the limit order of a pair first. For a buyer that is the one below the market. */
    private List<OrderLeg> pair(final String above, final String below, final Side side, final long quantity) {
        final boolean isLimitBelow = params.peek(below + "Type").startsWith("LIMIT");
        return (isLimitBelow ? Stream.of(below, above) : Stream.of(above, below))
            .map(name -> leg(name, side, quantity)).toList();
    }

    private OrderLeg leg(final String name, final Side side, final long quantity) {
        final String type = params.requiredWord(name + "Type", TYPES);
        final OrderLeg leg = new OrderLeg().clientOrderId(id(name + "ClientOrderId")).side(side).quantity(quantity)
            .timeInForce(timeInForce(name + "TimeInForce")).postOnly("LIMIT_MAKER".equals(type));
        return switch (type) {
            case "MARKET" -> leg.market();
            case "STOP_LOSS" -> leg.stop(price(name + "StopPrice"));
            case "STOP_LOSS_LIMIT" -> leg.stopLimit(price(name + "StopPrice"), price(name + "Price"));
            case "TAKE_PROFIT" -> leg.marketIfTouched(price(name + "StopPrice"));
            case "TAKE_PROFIT_LIMIT" -> leg.limitIfTouched(price(name + "StopPrice"), price(name + "Price"));
            default -> leg.limit(price(name + "Price"));
        };
    }

    private UUID id(final String parameter) {
        if (params.has(parameter)) {
            chosenNames.add(params.peek(parameter));
        }
        final String name = params.name(parameter, OrderRequestParser::newName);
        memo.add(Memo.CL_ORD_ID, name);
        return ClientIds.of(name);
    }

    private Side side(final String name) {
        return Side.valueOf(params.requiredWord(name, "BUY", "SELL"));
    }

    private TimeInForce timeInForce(final String name) {
        return TimeInForce.valueOf(params.word(name, "GTC", "IOC", "FOK"));
    }

    private long price(final String name) {
        final long price = params.decimal(name, symbol.price());
        prices.add(price);
        return price;
    }

    private long quantity(final String name) {
        final long quantity = params.decimal(name, symbol.quantity());
        quantities.add(quantity);
        return quantity;
    }
}
