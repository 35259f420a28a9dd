package io.everbook.history.write;

import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualEvent.Deleveraged;
import io.everbook.perpetuals.PerpetualEvent.FundingRateFixed;
import io.everbook.perpetuals.PerpetualEvent.FundingSettled;
import io.everbook.perpetuals.PerpetualEvent.InsuranceSettled;
import io.everbook.perpetuals.PerpetualEvent.LiquidationStarted;
import io.everbook.perpetuals.PerpetualEvent.PositionChanged;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PositionCause;
import io.everbook.perpetuals.PositionStatus;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Produces the rows of positions, funding and liquidations. */
final class PerpetualRows {
    private static final Decimals RATE = new Decimals(6);

    private final RowBatch batch;
    private final ExchangeView exchange;

    private record Key(int account, int instrument) {
    }

    PerpetualRows(final RowBatch batch, final ExchangeView exchange) {
        this.batch = batch;
        this.exchange = exchange;
    }

    void onEvent(final ExtensionReport report) {
        final PerpetualEvent event = report.event();
        if (event == null) {
            return;
        }
        final Symbol symbol = exchange.symbols().of(event.instrument());
        final Decimals money = symbol.quoteUnits();
        if (event instanceof PositionChanged change) {
            onPosition(report, change, symbol);
        } else if (event instanceof FundingSettled funding) {
            add(Table.FUNDING_PAYMENTS, report, money.of(funding.amount()), symbol.quantity().of(funding.size()),
                RATE.of(funding.rate()), price(symbol, funding.mark()), money.of(funding.wallet()));
        } else if (event instanceof FundingRateFixed fixed) {
            batch.addNumbered(Table.FUNDING_RATES, symbol.id(), TimeUnit.MILLISECONDS.toNanos(fixed.timeMs()),
                RATE.of(fixed.rate()), fixed.intervalMs(), fixed.ratePeriodMs(), symbol.price().of(fixed.mark()),
                symbol.price().of(fixed.index()));
        } else if (event instanceof LiquidationStarted start) {
            add(Table.LIQUIDATIONS, report, "STARTED", null, price(symbol, start.mark()), null, null,
                money.of(start.equity()), money.of(start.maintenanceMargin()));
        } else if (event instanceof InsuranceSettled insurance) {
            add(Table.LIQUIDATIONS, report, "INSURANCE", RowBatch.unlessZero(insurance.tradeId()), null, null,
                money.of(-insurance.toFund()), null, null);
        } else if (event instanceof Deleveraged trade) {
            add(Table.LIQUIDATIONS, report, trade.bankrupt() ? "DELEVERAGED" : "COUNTERPARTY", trade.tradeId(),
                price(symbol, trade.price()), symbol.quantity().of(trade.quantity()), null, null, null);
        }
    }

    private void onPosition(final ExtensionReport report, final PositionChanged change, final Symbol symbol) {
        final Decimals money = symbol.quoteUnits();
        final boolean isFill = change.quantity() != 0;
        final BigDecimal price = price(symbol, change.price());
        final BigDecimal quantity = isFill ? symbol.quantity().of(change.quantity()) : null;
        add(Table.POSITION_CHANGES, report, change.cause().name(), RowBatch.unlessZero(change.tradeId()), price,
            quantity, isFill ? money.of(change.realised()) : null, isFill ? money.of(change.fee()) : null,
            symbol.quantity().of(change.size()), money.of(change.cost()), price(symbol, change.entryPrice()),
            price(symbol, change.mark()), change.mode().name(), money.of(change.wallet()));
        if (change.cause() == PositionCause.LIQUIDATION) {
            add(Table.LIQUIDATIONS, report, "TRADED", change.tradeId(), price, quantity, null, null, null);
        }
    }

    private void add(final Table table, final ExtensionReport report, final Object... values) {
        batch.addNumbered(table, RowBatch.join(
            new Object[] {report.id(), report.participant(), report.account(), report.event().instrument()}, values));
    }

    private static BigDecimal price(final Symbol symbol, final long units) {
        return units == 0 ? null : symbol.price().of(units);
    }

    /** States every position that was open before a gap, or is open after it. */
    void restate(final Sql sql) {
        final PerpetualsView view = exchange.perpetuals();
        if (view == null) {
            return;
        }
        final Map<Key, Integer> participants = new LinkedHashMap<>();
        sql.list(row -> Map.entry(new Key(row.getInt(1), row.getInt(2)), row.getInt(3)),
            "SELECT account, instrument, participant FROM positions ORDER BY account, instrument")
            .forEach(entry -> participants.put(entry.getKey(), entry.getValue()));
        for (final MarketStatus market : view.markets()) {
            for (final int account : view.holders(market.instrument())) {
                participants.put(new Key(account, market.instrument()), exchange.view().customers().holderOf(account));
            }
        }
        participants.forEach((key, participant) -> {
            final PositionStatus position = view.position(key.account(), key.instrument());
            final Symbol symbol = exchange.symbols().of(key.instrument());
            batch.addNumbered(Table.POSITION_CHANGES, null, participant, key.account(), key.instrument(), "RESTATED",
                null, null, null, null, null, symbol.quantity().of(position.size()),
                symbol.quoteUnits().of(position.cost()), price(symbol, position.entryPrice()),
                price(symbol, position.mark()), position.mode().name(), null);
        });
    }
}
