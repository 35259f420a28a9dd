package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.protocol.Side;

import java.math.BigDecimal;

/** Encodes the stream events of trades and books, for spot symbols and perpetuals. This class is stateless. */
final class MarketEvents {
    private MarketEvents() {
    }

    static JsonObject trade(final Symbol symbol, final Market.Trade trade) {
        return trade("trade", "t", symbol, trade);
    }

    static JsonObject aggregateTrade(final Symbol symbol, final Market.Trade trade) {
        return Json.with(trade("aggTrade", "a", symbol, trade), "f", trade.id(), "l", trade.id());
    }

    private static JsonObject trade(final String type, final String id, final Symbol symbol, final Market.Trade trade) {
        return Json.object("e", type, "E", Json.time(trade.timeNs()), "s", symbol.pair(), id, trade.id(),
            "p", symbol.price().of(trade.price()), "q", symbol.quantity().of(trade.quantity()),
            "T", Json.time(trade.timeNs()), "m", trade.isBuyerMaker(), "M", true);
    }

    /** Shows each trade as a filled order, because the size of the liquidated position is not public. */
    static JsonObject liquidation(
        final Symbol symbol, final PerpetualEvent.LiquidationTraded trade, final long timeNs) {
        final BigDecimal price = symbol.price().of(trade.price());
        final BigDecimal quantity = symbol.quantity().of(Math.abs(trade.quantity()));
        return Json.object("e", "forceOrder", "E", Json.time(timeNs), "o", Json.object("s", symbol.pair(),
            "S", trade.quantity() < 0 ? "SELL" : "BUY", "o", "LIMIT", "f", "IOC", "q", quantity, "p", price,
            "ap", price, "X", "FILLED", "l", quantity, "z", quantity, "T", Json.time(timeNs)));
    }

    /** Returns the part of a book ticker that is equal while the best prices and their quantities are. */
    static JsonObject best(final ExchangeView exchange, final Symbol symbol) {
        return MarketApi.best(exchange, symbol, Json.object("s", symbol.pair()), "b", "B", "a", "A");
    }

    static JsonObject bookTicker(final ExchangeView exchange, final Symbol symbol, final JsonObject best) {
        final JsonObject event = Json.with(best.deepCopy(), "u", exchange.market(symbol).changedAt());
        final Timestamp now = Json.now();
        return exchange.isPerpetual(symbol.id()) ? Json.with(event, "e", "bookTicker", "E", now, "T", now) : event;
    }

    /**
     * Updates are numbered by the sequences that they cover, which are the same at every gateway. A futures client
     * starts with the update whose range includes its snapshot, so that range also includes the previous update's end.
     */
    static JsonObject depth(
        final ExchangeView exchange, final Symbol symbol, final long previous, final JsonArray bids,
        final JsonArray asks) {
        final Timestamp now = Json.now();
        final JsonObject event = Json.object("e", "depthUpdate", "E", now, "s", symbol.pair(), "U", previous + 1,
            "u", exchange.market(symbol).changedAt(), "b", bids, "a", asks);
        return exchange.isPerpetual(symbol.id()) ? Json.with(event, "U", previous, "pu", previous, "T", now) : event;
    }

    static JsonObject partialDepth(
        final ExchangeView exchange, final Symbol symbol, final long previous, final int levels) {
        final Market market = exchange.market(symbol);
        return !exchange.isPerpetual(symbol.id()) ? MarketApi.book(exchange, symbol, levels)
            : depth(exchange, symbol, previous, MarketApi.levels(symbol, market.side(Side.BUY), levels),
                MarketApi.levels(symbol, market.side(Side.SELL), levels));
    }
}
