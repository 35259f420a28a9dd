package io.everbook.history.write;

import io.everbook.api.Bytes32;
import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.engine.Posting;
import io.everbook.engine.Postings;
import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Symbol;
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

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Produces all rows of the records after the database's position. */
final class RecordRows implements EventListener {
    private final RowBatch batch = new RowBatch();
    private final EventCursor events = new EventCursor();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final Sql sql;
    private final ExchangeView exchange;
    private final Postings postings;
    private final NameRows names;
    private final OrderRows orders;
    private final CandleRows candles;
    private final TradeRows trades;
    private final PerpetualRows perpetuals;
    private long bustedPrice;

    RecordRows(final Sql sql, final ExchangeView exchange, final OrderDescriptions descriptions) {
        this.sql = sql;
        this.exchange = exchange;
        postings = exchange.engine().money().recordPostings();
        names = new NameRows(sql, exchange);
        orders = new OrderRows(sql, batch, exchange, descriptions);
        candles = new CandleRows(sql);
        trades = new TradeRows(batch, candles, names);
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
        final Map<List<Integer>, Long> balances = new LinkedHashMap<>();
        // An account may have been emptied and closed in the gap.
        sql.list(row -> List.of(row.getInt(1), row.getInt(2)),
            "SELECT DISTINCT account, asset FROM postings WHERE book = 'ACCOUNT' ORDER BY account, asset")
            .forEach(key -> balances.put(key, 0L));
        exchange.engine().money()
            .forEachBalance((account, asset, balance, reserved) -> balances.put(List.of(account, asset), balance));
        balances.forEach((key, balance) -> batch.addNumbered(Table.POSTINGS, Posting.Book.ACCOUNT.name(), key.get(0),
            key.get(1), 0L, balance, "OPENING", null, null, null, null, null));
    }

    void onRecord(final JournalRecord record, final Decision decision) {
        for (events.wrap(record); events.next();) {
            dispatcher.dispatch(events.buffer(), events.offset(), this);
        }
        if (decision.result() != null && decision.result().template() == DefineAssetDecoder.TEMPLATE_ID) {
            names.refreshAssets();
        }
        for (final Execution execution : decision.executions()) {
            final OrderRows.Owner owner = orders.onExecution(execution, bustedPrice);
            if (execution.kind() == Execution.Kind.TRADED) {
                trades.onFill(execution, owner, exchange.isPerpetual(execution.order().symbol().id()));
            } else if (execution.fill() != null) {
                trades.onCorrection(execution);
            }
        }
        decision.events().forEach(perpetuals::onEvent);
        postings.drain(this::onPosting);
        names.flush(batch);
    }

    private void onPosting(final Posting posting) {
        final Posting.Reference reference = posting.reference();
        names.requireAsset(posting.asset());
        names.requireInternalAccount(posting.account());
        batch.addNumbered(Table.POSTINGS, posting.book().name(), posting.account(), posting.asset(), posting.amount(),
            posting.book() == Posting.Book.ACCOUNT ? posting.balance() : null, posting.kind().name(),
            RowBatch.unlessZero(reference.instrument()), RowBatch.unlessZero(reference.number()),
            RowBatch.unlessZero(reference.counterparty()), Objects.toString(reference.requestId(), null),
            reference.external().equals(Bytes32.ZERO) ? null : reference.external().toString());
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

    /** Commits the rows with the position of the last record, and returns their number. */
    int commit(final Timeline timeline, final Position last) {
        orders.flush();
        candles.flush(batch);
        final int count = batch.size();
        timeline.commit(last, () -> {
            batch.write(sql);
            trades.applyCorrections(sql);
        });
        return count;
    }
}
