package io.everbook.history;

import io.everbook.api.DefineParticipant;
import io.everbook.api.SetFees;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory;
import io.everbook.gateway.history.PerpetualHistory.Holder;
import io.everbook.gateway.history.PerpetualHistory.IncomeKind;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.gateway.sandbox.PerpetualScript;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Origin;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.query.DayReport;
import io.everbook.history.query.Readers;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static io.everbook.gateway.sandbox.PerpetualScript.INSTRUMENT;
import static io.everbook.gateway.sandbox.PerpetualScript.LONG;
import static io.everbook.gateway.sandbox.PerpetualScript.SHORT;
import static org.assertj.core.api.Assertions.assertThat;

/** What any database holds about perpetuals. */
abstract class PerpetualsContract extends WriterFixture {
    private static final Symbol SYMBOL = new Symbol(
        INSTRUMENT, "SOL-PERP", "SOL", "USD", new Decimals(2), new Decimals(3), new Decimals(3), new Decimals(6));
    private static final String POSITIONS = "SELECT participant, size, entry_price FROM positions ORDER BY account";

    private final PerpetualScript script = new PerpetualScript(this::submit, ns -> nowNs += ns);

    @Test
    void shouldRecordALiquidationForTheAccountsHolder() throws SQLException {
        script.define();
        submit(OPERATOR, new SetFees().instrument(INSTRUMENT).rates(1_000, 0));
        script.open().payFunding().crash();
        nowNs += TimeUnit.DAYS.toNanos(1);
        submit(OPERATOR, new DefineParticipant().participant(99));
        write();

        assertThat(rows("SELECT origin, f.participant, f.session, liquidity, profit FROM fills f JOIN orders"
            + " USING (order_id) WHERE origin IS NOT NULL ORDER BY f.sequence, f.ordinal")).containsExactly(
            "LIQUIDATION 11 1 TAKER -36.000000", "DELEVERAGING 12 1 OFF_BOOK 63.200000",
            "DELEVERAGING 11 1 OFF_BOOK -63.200000");
        assertThat(rows("SELECT kind, account, price, quantity, amount FROM liquidations")).containsExactlyInAnyOrder(
            "STARTED 11 85.00 null null", "TRADED 11 88.00 -3.000 null", "INSURANCE 11 null null -1.200000",
            "INSURANCE 11 null null 1.200000", "COUNTERPARTY 12 87.36 5.000 null", "DELEVERAGED 11 87.36 -5.000 null");
        assertThat(rows(POSITIONS)).containsExactly("12 -3.000 100.00", "13 3.000 88.00");
        assertThat(rows("SELECT low, trades FROM candles WHERE length_ms = 3600000")).containsExactly("88.00 2");
        assertThat(rows("SELECT name FROM names WHERE id = -100")).containsExactly("perpetuals#insurance");
        try (HistoryReader reader = Readers.of(database)) {
            assertThat(reader.begin(exchange.sequence(), exchange.chain(), System.nanoTime() + TIMEOUT.toNanos()))
                .isTrue();
            checkQueries(reader, reader.perpetuals());
        }
        try (Connection connection = database.connect()) {
            final List<String> lines = new ArrayList<>();
            new DayReport(connection, LocalDate.ofEpochDay(20_000), ZoneId.of("UTC"))
                .positions(cells -> lines.add(cells[1] + " " + cells[3] + " " + cells[7]));
            assertThat(lines).containsExactly(
                "account size profit", "11 0.000 -99.200000", "12 -3.000 63.200000", "13 3.000 0.000000");
        }
    }

    private static void checkQueries(final HistoryReader reader, final PerpetualHistory history) {
        final Holder loser = new Holder(LONG, LONG);
        final Holder stranger = new Holder(SHORT, LONG);
        final Page all = Page.latest(9);
        final Page first = new Page(Page.NONE, 0, Long.MAX_VALUE, 1, 0);
        final Map<Integer, Symbol> symbols = Map.of(INSTRUMENT, SYMBOL);

        assertThat(history.income(new Holder(SHORT, SHORT), 0, null, all)).map(row -> row.kind() + " " + row.amount())
            .startsWith("FEE -0.800000", "FUNDING 0.800000", "PROFIT 63.200000");
        assertThat(history.income(loser, INSTRUMENT, IncomeKind.INSURANCE, Page.latest(1)))
            .map(row -> row.amount().toString()).containsExactly("1.200000");
        assertThat(history.fundingRates(INSTRUMENT, first)).isEqualTo(history.fundingRates(0, first))
            .map(row -> row.rate() + " " + row.markPrice()).containsExactly("0.001000 100.00");
        assertThat(history.forcedOrders(loser, symbols, null, all)).map(row -> row.order().origin())
            .containsExactly(Origin.LIQUIDATION, Origin.DELEVERAGING);
        assertThat(history.forcedOrders(loser, symbols, null, new Page(Page.NONE, 0, Long.MAX_VALUE, 1, 0, 1)))
            .map(row -> row.order().origin()).containsExactly(Origin.DELEVERAGING);
        assertThat(history.forcedOrders(loser, symbols, Origin.LIQUIDATION, all)).hasSize(1);
        assertThat(reader.fills(loser, SYMBOL, 0, all)).map(row -> row.fill().profit())
            .containsExactly(0L, -36_000_000L, -63_200_000L);
        assertThat(reader.trades(SYMBOL, all)).map(Market.Trade::id).containsExactly(1L, 2L);
        final long orderId = history.forcedOrders(loser, symbols, null, all).get(0).order().id();
        assertThat(reader.fills(loser, SYMBOL, orderId, all)).hasSize(1);
        assertThat(List.of(history.income(stranger, 0, null, all), history.income(loser, 1, null, all),
            history.forcedOrders(stranger, symbols, null, all), history.forcedOrders(loser, Map.of(), null, all),
            reader.fills(stranger, SYMBOL, 0, all), reader.fills(stranger, SYMBOL, orderId, all)))
            .allMatch(List::isEmpty);
    }

    @Test
    void shouldVoidLostSettlementsLiquidationsAndFunding() throws IOException {
        script.define().open();
        final long opened = exchange.sequence();
        script.payFunding().crash();
        final long crashed = exchange.sequence();
        write();
        script.bust().settle();
        write();
        assertThat(rows(POSITIONS)).isEmpty();
        assertThat(rows("SELECT participant FROM fills WHERE status = 'BUSTED'")).containsOnly("11", "12");

        promote(crashed, 1);
        write();
        assertThat(contents(database)).isEqualTo(fresh());
        promote(opened, 2);
        write();

        assertThat(contents(database)).isEqualTo(fresh());
        assertThat(rows(POSITIONS)).containsExactly("11 8.000 100.00", "12 -8.000 100.00");
        assertThat(List.of("position_changes", "funding_payments", "funding_rates", "liquidations"))
            .noneMatch(table -> rows("SELECT * FROM void_" + table + " WHERE loss = 2").isEmpty());
    }

    @Test
    void shouldRestatePositionsAfterAGap() throws IOException {
        script.define().open();
        write();
        script.payFunding().crash();
        final long snapshot = exchange.sequence();
        exchange.snapshot().join();
        submit(OPERATOR, new DefineParticipant().participant(99));
        exchange.close();
        JournalCuts.removeBefore(home(), snapshot + 1);
        open();

        caughtUp(launch(config("writer").acceptGap(true))).close();

        assertThat(rows(POSITIONS)).containsExactly("12 -3.000 100.00", "13 3.000 88.00");
    }
}
