package io.everbook.history.write;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.RowBuffer;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.history.sql.Word;

/** Encodes the rows of {@code order_events}. Each takes a call of {@code begin}, {@code fill} and {@code end}. */
final class EventRows {
    private static final String FILL = "fill_ordinal, list_id, fill_price, fill_quantity, fill_quote_quantity,"
        + " liquidity, fee, fee_asset, profit, trade_ordinal, other_order_id";
    private static final String ENTRY = "entry_sequence, entry_ordinal, entry_ns, " + OrderEncoder.INSTRUCTIONS;
    private static final int OWNER_COLUMNS = OrderEncoder.OWNER.split(",").length;
    private static final int FILL_COLUMNS = FILL.split(",").length;
    private static final int ENTRY_COLUMNS = ENTRY.split(",").length;

    private final RowBuffer out;
    private final OrderEncoder encoder;
    private final RowBatch batch;
    private final ExchangeView exchange;
    private final NameRows names;
    private Order filled;

    EventRows(final Sql sql, final RowBatch batch, final ExchangeView exchange, final NameRows names) {
        out = sql.buffer(Partition.ORDER_EVENTS,
            String.join(", ", Table.EXECUTIONS.columns(), FILL, OrderEncoder.OWNER, ENTRY));
        encoder = new OrderEncoder(out, true);
        this.batch = batch;
        this.exchange = exchange;
        this.names = names;
    }

    void begin(final OrderRow row, final long executionId, final String kind, final Fill fill, final String oldName) {
        out.int64(batch.sequence()).int32(batch.take(Table.EXECUTIONS)).int64(batch.timeNs()).int64(row.id)
            .int64(executionId).text(Word.KIND.of(kind)).int64(fill == null ? RowBuffer.NULL : fill.tradeId())
            .text(oldName);
        row.encodeState(encoder);
        filled = null;
    }

    /** Is left out unless the order has traded. The row is also the trade's if the other order's id is not 0. */
    void fill(final OrderRow row, final Execution trade, final long otherOrderId) {
        filled = trade.order();
        final Symbol symbol = filled.symbol();
        final Fill fill = trade.fill();
        out.int32(batch.take(Table.FILLS)).int64(row.listId == 0 ? RowBuffer.NULL : row.listId)
            .decimal(fill.price(), symbol.price().places()).decimal(fill.quantity(), symbol.quantity().places())
            .decimal(symbol.notional(fill.price(), fill.quantity())).text(Word.LIQUIDITY.of(fill.liquidity().name()))
            .decimal(fill.commission(symbol)).int32(names.assetOf(symbol.id(), fill.isFeeInBase()))
            .decimal(exchange.isPerpetual(symbol.id()) ? fill.profit() : RowBuffer.NULL, symbol.quoteUnits().places());
        if (otherOrderId == 0) {
            out.nulls(2);
        } else {
            out.int32(batch.take(Table.TRADES)).int64(otherOrderId);
        }
    }

    /** The row is also the order's if it closes the order. */
    void end(final OrderRow row, final boolean closes) {
        final Order order = closes ? row.entered : filled;
        out.nulls(filled == null ? FILL_COLUMNS : 0);
        if (order == null) {
            out.nulls(OWNER_COLUMNS);
        } else {
            encoder.owner(row, order);
        }
        if (closes) {
            batch.take(Table.ORDERS);
            encoder.entry(row);
        } else {
            out.nulls(ENTRY_COLUMNS);
        }
        out.endRow();
    }

    Runnable take() {
        return out.take();
    }
}
