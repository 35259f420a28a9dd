package io.everbook.history.write;

import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;
import org.agrona.collections.IntHashSet;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Produces what follows from trades: candles, corrections, and the first trade of an instrument in a partition. */
final class TradeRows {
    private final IntHashSet traded = new IntHashSet();
    private final Map<Integer, Long> firstTrades = new HashMap<>();
    private final Set<CorrectedTrade> corrected = new LinkedHashSet<>();
    private final RowBatch batch;
    private final CandleRows candles;
    private Partition partition;

    TradeRows(final RowBatch batch, final CandleRows candles) {
        this.batch = batch;
        this.candles = candles;
    }

    void onNewPartition(final Partition next) {
        partition = next;
        traded.clear();
    }

    /**
     * Takes the taker's fill, or the buyer's in an auction or off the book. A resting order keeps the decimals that it
     * was entered with, so the trade has the taker's, as in gateways.
     */
    void onTrade(final Execution firstSide) {
        final Symbol symbol = firstSide.order().symbol();
        final Fill fill = firstSide.fill();
        if (traded.add(symbol.id())) {
            firstTrades.put(symbol.id(), fill.tradeId());
        }
        if (fill.liquidity() != Liquidity.OFF_BOOK) {
            candles.add(symbol.id(), batch.timeNs(), CandleColumns.of(fill.tradeId(), symbol.price().of(fill.price()),
                symbol.quantity().of(fill.quantity()), firstSide.order().terms().side() == Side.SELL));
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

    /** These statements must follow those of the batch. */
    void flush(final Sql sql, final List<Runnable> writes) {
        final long first = partition.firstSequence();
        firstTrades.forEach((instrument, id) -> writes.add(() -> sql.update(
            "INSERT INTO history_first_trades VALUES (?, ?, ?) ON CONFLICT DO NOTHING", instrument, first, id)));
        firstTrades.clear();
        corrected.forEach(trade -> writes.add(() -> trade.update(sql)));
        corrected.clear();
    }
}
