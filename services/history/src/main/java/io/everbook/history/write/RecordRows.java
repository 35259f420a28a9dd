package io.everbook.history.write;

import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.DefineAssetDecoder;
import io.everbook.protocol.InstrumentDefinedDecoder;
import io.everbook.protocol.InstrumentRulesChangedDecoder;
import io.everbook.protocol.InstrumentTermsChangedDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.TradeBustedDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Produces all rows of the records after the database's position. */
final class RecordRows implements EventListener {
    private final RowBatch batch = new RowBatch();
    private final EventCursor events = new EventCursor();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final Sql sql;
    private final ExchangeView exchange;
    private final PostingRows postings;
    private final NameRows names;
    private final OrderRows orders;
    private final CandleRows candles;
    private final TradeRows trades;
    private final PerpetualRows perpetuals;
    private long bustedPrice;

    RecordRows(
        final Sql sql, final ExchangeView exchange, final OrderDescriptions descriptions,
        final UnfilledOrders unfilled) {
        this.sql = sql;
        this.exchange = exchange;
        names = new NameRows(sql, exchange);
        postings = new PostingRows(sql, batch, exchange, names);
        orders = new OrderRows(sql, batch, exchange, descriptions, names, unfilled);
        candles = new CandleRows(sql);
        trades = new TradeRows(batch, candles);
        perpetuals = new PerpetualRows(batch, exchange);
        names.refreshAll();
    }

    RowBatch batch() {
        return batch;
    }

    /** States the open orders, positions and balances at the end of a gap. All earlier rows must be committed. */
    void restate() {
        exchange.settle();
        orders.restate();
        perpetuals.restate(sql);
        postings.restate();
    }

    /** Must be called in a transaction, after all earlier rows are committed. */
    void onNewPartition(final Partition partition) {
        orders.onNewPartition();
        trades.onNewPartition(partition);
    }

    void onRecord(final JournalRecord record, final Decision decision) {
        for (events.wrap(record); events.next();) {
            dispatcher.dispatch(events.buffer(), events.offset(), this);
        }
        if (decision.result() != null && decision.result().template() == DefineAssetDecoder.TEMPLATE_ID) {
            names.refreshAssets();
        }
        onExecutions(decision.executions());
        decision.events().forEach(perpetuals::onEvent);
        postings.onRecord();
        names.flush(batch);
    }

    private void onExecutions(final List<Execution> executions) {
        int secondSide = -1;
        for (int i = 0; i < executions.size(); i++) {
            final Execution execution = executions.get(i);
            final boolean isFirstSide = execution.kind() == Execution.Kind.TRADED && i > secondSide;
            if (isFirstSide) {
                secondSide = i + 1;
                while (executions.get(secondSide).kind() != Execution.Kind.TRADED) {
                    secondSide++;
                }
                trades.onTrade(execution);
            } else if (OrderRows.isBust(execution)) {
                trades.onCorrection(execution);
            }
            orders.onExecution(execution, isFirstSide ? executions.get(secondSide).order().id() : 0, bustedPrice);
        }
    }

    @Override
    public void onMatchPrevented(final MatchPreventedDecoder event) {
        final Symbol symbol = exchange.symbols().of(event.instrument());
        final boolean isTaker = event.liquidity() == Liquidity.TAKER;
        final long lost = switch (event.mode()) {
            case CANCEL_NEWEST -> isTaker ? event.leavesQuantity() : 0;
            case CANCEL_OLDEST -> isTaker ? 0 : event.leavesQuantity();
            case CANCEL_BOTH -> event.leavesQuantity();
            default -> event.quantity();
        };
        batch.addNumbered(Table.PREVENTED_MATCHES, symbol.id(), event.preventedMatchId(), event.header().session(),
            event.orderId(), event.otherOrderId(), event.liquidity().name(), event.mode().name(),
            symbol.price().of(event.price()), symbol.quantity().of(lost));
    }

    @Override
    public void onTradeBusted(final TradeBustedDecoder event) {
        bustedPrice = event.price();
    }

    @Override
    public void onNameChanged(final NameChangedDecoder event) {
        names.refresh(event.kind(), event.id());
    }

    @Override
    public void onInstrumentDefined(final InstrumentDefinedDecoder event) {
        names.refresh(NameKind.INSTRUMENT, event.instrument());
    }

    @Override
    public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
        names.refresh(NameKind.INSTRUMENT, event.instrument());
    }

    @Override
    public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
        names.refresh(NameKind.INSTRUMENT, event.instrument());
    }

    /** Starts to commit the rows with the position of the last record. Their number is reported afterwards. */
    void commit(final Timeline timeline, final Position last, final IntConsumer onCommitted) {
        candles.flush(batch);
        final int count = batch.size();
        final List<Runnable> writes = new ArrayList<>();
        orders.flush(writes);
        writes.add(postings.take());
        batch.flush(sql, writes);
        trades.flush(sql, writes);
        final Runnable upkeep = orders.afterCommit();
        final Runnable transaction = timeline.advance(last, () -> writes.forEach(Runnable::run));
        sql.start(() -> {
            transaction.run();
            onCommitted.accept(count);
            upkeep.run();
        });
    }
}
