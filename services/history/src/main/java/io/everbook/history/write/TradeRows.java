package io.everbook.history.write;

import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;

import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.Set;

/** Produces the rows of fills, trades and their corrections. */
final class TradeRows {
    private static final String TRADED = "TRADED";

    private final Set<CorrectedTrade> corrected = new LinkedHashSet<>();
    private final RowBatch batch;
    private final CandleRows candles;
    private final NameRows names;
    /** The taker's fill, or the buyer's in an auction or off the book, until the other side's follows. */
    private Execution firstSide;

    TradeRows(final RowBatch batch, final CandleRows candles, final NameRows names) {
        this.batch = batch;
        this.candles = candles;
        this.names = names;
    }

    void onFill(final Execution execution, final OrderRows.Owner owner, final boolean isPerpetual) {
        final Order order = execution.order();
        final Symbol symbol = order.symbol();
        final Fill fill = execution.fill();
        final BigDecimal price = symbol.price().of(fill.price());
        final BigDecimal quantity = symbol.quantity().of(fill.quantity());
        final BigDecimal notional = price.multiply(quantity);
        batch.addNumbered(Table.FILLS, symbol.id(), fill.tradeId(), price, quantity, notional, TRADED, order.id(),
            owner.listId(), owner.participant(), owner.session(), owner.account(), order.terms().side().name(),
            fill.liquidity().name(), fill.commission(symbol), names.assetOf(symbol.id(), fill.isFeeInBase()),
            isPerpetual ? symbol.quoteUnits().of(fill.profit()) : null);
        if (firstSide == null) {
            firstSide = execution;
        } else {
            onTrade(firstSide.order(), fill, order.id());
            firstSide = null;
        }
    }

    /** A resting order keeps the decimals that it was entered with, so the trade has the taker's, as in gateways. */
    private void onTrade(final Order taker, final Fill fill, final long maker) {
        final Symbol symbol = taker.symbol();
        final BigDecimal price = symbol.price().of(fill.price());
        final BigDecimal quantity = symbol.quantity().of(fill.quantity());
        final boolean isBuyerMaker = taker.terms().side() == Side.SELL;
        final boolean isOffBook = fill.liquidity() == Liquidity.OFF_BOOK;
        batch.addNumbered(Table.TRADES, symbol.id(), fill.tradeId(), price, quantity, price.multiply(quantity), TRADED,
            price, isBuyerMaker, isBuyerMaker ? maker : taker.id(), isBuyerMaker ? taker.id() : maker, isOffBook);
        if (!isOffBook) {
            candles.add(symbol.id(), batch.timeNs(), CandleColumns.of(fill.tradeId(), price, quantity, isBuyerMaker));
        }
    }

    /** Takes the bust or correction of either side. */
    void onCorrection(final Execution execution) {
        if (batch.ordinal(Table.TRADE_CORRECTIONS) == 0) {
            final Symbol symbol = execution.order().symbol();
            final Fill fill = execution.fill();
            batch.add(Table.TRADE_CORRECTIONS, batch.sequence(), batch.timeNs(), symbol.id(), fill.tradeId(),
                execution.kind().name(), symbol.price().of(fill.price()));
            corrected.add(new CorrectedTrade(symbol.id(), fill.tradeId()));
        }
    }

    /** Must follow the batch, in its transaction. */
    void applyCorrections(final Sql sql) {
        corrected.forEach(trade -> trade.update(sql));
        corrected.clear();
    }
}
