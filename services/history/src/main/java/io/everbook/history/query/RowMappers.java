package io.everbook.history.query;

import io.everbook.api.PositionTie;
import io.everbook.api.StopTrigger;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.Origin;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Turns rows back into the gateway's values, so that stored and live data share one JSON encoder. Fields that queries
 * do not report have neutral values. This class is stateless.
 */
final class RowMappers {
    private static final Order.Busts NO_BUSTS = new Order.Busts(0, BigDecimal.ZERO, 0);
    private static final Set<String> LIVE = Set.of("NEW", "PENDING_NEW", "PARTIALLY_FILLED");

    /** A leg with its place in the list, and the time of its last change. */
    record StoredLeg(int ordinal, long changedNs, HistoryReader.Leg leg) {
    }

    private RowMappers() {
    }

    static HistoryReader.OrderRow order(final ResultSet row, final Symbol symbol) throws SQLException {
        final String name = row.getString("client_order_id");
        final String type = row.getString("type");
        final String status = row.getString("status");
        final PegPrice peg = word(row, "peg", PegPrice.NULL_VAL);
        final Instructions instructions = new Instructions(row.getInt("account"), row.getBoolean("is_reduce_only"), 0,
            units(row, "quote_order_quantity", symbol.quoteUnits()), row.getInt("trailing_delta"),
            peg == PegPrice.NULL_VAL ? null : new Instructions.Peg(peg, 0, OrderTerms.NONE, false),
            word(row, "self_trade_prevention", SelfTradePrevention.NULL_VAL), Contingency.NULL_VAL,
            word(row, "stop_trigger", StopTrigger.LAST), word(row, "origin", Origin.CUSTOMER), 0,
            word(row, "position_tie", PositionTie.NONE));
        final OrderTerms terms = new OrderTerms(name, ClientIds.of(name), word(row, "side", Side.NULL_VAL),
            type(type, instructions.trailingDelta() > 0),
            word(row, "time_in_force", TimeInForce.NULL_VAL), "LIMIT_MAKER".equals(type),
            units(row, "price", symbol.price()), units(row, "stop_price", symbol.price()),
            units(row, "display_quantity", symbol.quantity()), units(row, "quantity", symbol.quantity()),
            row.getLong("list_id"), 0, instructions, Objects.requireNonNullElse(row.getString("attributes"), ""));
        final long executed = units(row, "executed_quantity", symbol.quantity());
        return new HistoryReader.OrderRow(new Order(row.getLong("order_id"), row.getInt("session"), symbol, terms,
            LIVE.contains(status) ? terms.quantity() - executed : 0, executed, decimal(row, "executed_quote_quantity"),
            row.getBoolean("is_working") ? Order.Stage.WORKING : Order.Stage.AWAITING_TRIGGER, null,
            row.getLong("time_ns"), row.getLong("updated_ns"), NO_BUSTS), status);
    }

    private static OrderType type(final String type, final boolean trails) {
        return switch (type) {
            case "MARKET" -> OrderType.MARKET;
            case "STOP_LOSS" -> trails ? OrderType.TRAILING_STOP : OrderType.STOP;
            case "STOP_LOSS_LIMIT" -> trails ? OrderType.TRAILING_STOP_LIMIT : OrderType.STOP_LIMIT;
            case "TAKE_PROFIT" -> OrderType.MARKET_IF_TOUCHED;
            case "TAKE_PROFIT_LIMIT" -> OrderType.LIMIT_IF_TOUCHED;
            default -> OrderType.LIMIT;
        };
    }

    static StoredLeg leg(final ResultSet row) throws SQLException {
        return new StoredLeg(row.getInt("ordinal"), row.getLong("updated_ns"), new HistoryReader.Leg(
            row.getLong("order_id"), row.getString("client_order_id"), LIVE.contains(row.getString("status"))));
    }

    static HistoryReader.ListRow list(final ResultSet head, final String pair, final List<StoredLeg> legs)
        throws SQLException {
        return new HistoryReader.ListRow(head.getLong("order_id"), head.getInt("instrument"), pair,
            head.getString("list_client_order_id"), "OCO".equals(head.getString("contingency")),
            head.getLong("time_ns"), legs.stream().mapToLong(StoredLeg::changedNs).max().orElseThrow(),
            legs.stream().sorted(Comparator.comparingInt(StoredLeg::ordinal)).map(StoredLeg::leg).toList());
    }

    static Execution fill(final ResultSet row, final Symbol symbol, final long baseAsset) throws SQLException {
        final boolean isFeeInBase = baseAsset != 0 && row.getInt("fee_asset") == baseAsset;
        final Fill fill = new Fill(0, row.getLong("trade_id"), units(row, "price", symbol.price()),
            units(row, "quantity", symbol.quantity()), word(row, "liquidity", Liquidity.NULL_VAL),
            units(row, "fee", isFeeInBase ? symbol.baseUnits() : symbol.quoteUnits()), isFeeInBase,
            row.getString("profit") == null ? 0 : units(row, "profit", symbol.quoteUnits()));
        final OrderTerms terms = new OrderTerms("", null, word(row, "side", Side.NULL_VAL), OrderType.NULL_VAL,
            TimeInForce.NULL_VAL, false, 0, 0, 0, 0, row.getLong("list_id"), 0, null, "");
        final Order order = new Order(row.getLong("order_id"), row.getInt("session"), symbol, terms, 0, 0,
            BigDecimal.ZERO, Order.Stage.WORKING, null, 0, row.getLong("time_ns"), NO_BUSTS);
        return new Execution(0, Execution.Kind.TRADED, order, "", fill, false);
    }

    static HistoryReader.Amendment amendment(final ResultSet row) throws SQLException {
        final String name = row.getString("client_order_id");
        return new HistoryReader.Amendment(row.getLong("execution_id"), row.getLong("time_ns"),
            Objects.requireNonNullElse(row.getString("previous_client_order_id"), name), name,
            decimal(row, "old_quantity"), decimal(row, "quantity"));
    }

    static HistoryReader.PreventedMatch preventedMatch(final ResultSet row) throws SQLException {
        final boolean isTaker = "TAKER".equals(row.getString("liquidity"));
        final String taker = isTaker ? "" : "other_";
        final String maker = isTaker ? "other_" : "";
        return new HistoryReader.PreventedMatch(row.getLong("match_id"), row.getLong("time_ns"),
            word(row, "mode", SelfTradePrevention.NULL_VAL), decimal(row, "price"), row.getLong(taker + "order_id"),
            decimal(row, taker + "quantity"), row.getLong(maker + "order_id"), decimal(row, maker + "quantity"));
    }

    static Market.Trade trade(final ResultSet row, final Symbol symbol) throws SQLException {
        return new Market.Trade(row.getLong("trade_id"), row.getLong("time_ns"),
            units(row, "original_price", symbol.price()), units(row, "quantity", symbol.quantity()),
            row.getBoolean("is_buyer_maker"));
    }

    static Candles.Candle candle(final ResultSet row, final Symbol symbol) throws SQLException {
        final Decimals price = symbol.price();
        return new Candles.Candle(row.getLong("open_ms"), units(row, "open", price), units(row, "high", price),
            units(row, "low", price), units(row, "close", price), decimal(row, "volume"), decimal(row, "quote_volume"),
            row.getLong("trades"), decimal(row, "taker_buy_volume"), decimal(row, "taker_buy_quote_volume"),
            row.getLong("first_trade_id"), row.getLong("last_trade_id"));
    }

    static BigDecimal decimal(final ResultSet row, final String column) throws SQLException {
        final String text = row.getString(column);
        return text == null ? null : new BigDecimal(text);
    }

    private static long units(final ResultSet row, final String column, final Decimals decimals) throws SQLException {
        final BigDecimal value = decimal(row, column);
        return value == null ? OrderTerms.NONE : value.movePointRight(decimals.places()).longValueExact();
    }

    private static <E extends Enum<E>> E word(final ResultSet row, final String column, final E none)
        throws SQLException {
        final String name = row.getString(column);
        return name == null ? none : Enum.valueOf(none.getDeclaringClass(), name);
    }
}
