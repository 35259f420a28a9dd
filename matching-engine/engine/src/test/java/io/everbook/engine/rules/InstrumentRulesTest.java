package io.everbook.engine.rules;

import io.everbook.api.CancelOrder;
import io.everbook.api.DefineInstrument;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.protocol.OrderType;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.reference.Exchange.OPERATOR;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instruments changed and removed, and what that does to orders.
 */
class InstrumentRulesTest extends Scenario {
    private static CommandBytes filters(final long... filters) {
        final CommandBytes command = CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT, 0, INSTRUMENT, 0);
        for (int i = 0; i < filters.length; i++) {
            command.putI64(48 + 8 * i, filters[i]);
        }
        return command;
    }

    private static CommandBytes removal() {
        return CommandBytes.of(CommandBytes.REMOVE_INSTRUMENT, 0, INSTRUMENT, 0);
    }

    @Test
    @Rule("INS-1")
    void shouldCancelWhatDoesNotKeepToNewFilters() {
        buys(21, 1, 20, 100);
        buys(21, 2, 20, 105);
        buys(21, 3, 30, 110);
        sells(31, 4, 20, 500);
        send(31, sell(5, 20).stop(OrderType.STOP, 95));
        send(31, sell(6, 40).at(200).showing(10));
        assertThat(send(OPERATOR, filters(10, 20, 50, 400, 20, 5_000))).containsExactly(
            "1 InstrumentDefined",
            "21 cancelled #2.1 BUY 30 at 110, done 0, INSTRUMENT_CHANGED, by command 0",
            "21 cancelled #1.1 BUY 20 at 105, done 0, INSTRUMENT_CHANGED, by command 0",
            "31 cancelled #5.1 SELL 40 at 200, done 0, INSTRUMENT_CHANGED, by command 0",
            "31 cancelled #3.1 SELL 20 at 500, done 0, INSTRUMENT_CHANGED, by command 0",
            "31 cancelled #4.1 SELL 20 at market, done 0, INSTRUMENT_CHANGED, by command 0");
        assertThat(buys(21, 2, 20, 105)).containsExactly("21 rejected 4 PRICE_OFF_TICK");
        assertThat(send(OPERATOR, filters(0, 20, 50, 400, 20, 5_000))).hasSize(1).first().asString()
            .endsWith("INVALID_FIELD");
    }

    @Test
    @Rule("INS-1")
    void shouldRemoveAnInstrumentForGood() {
        buys(21, 1, 20, 100);
        send(31, sell(2, 20).stop(OrderType.STOP, 95));
        assertThat(send(OPERATOR, removal())).containsExactly(
            "1 removed, remaining 0",
            "21 cancelled #0.1 BUY 20 at 100, done 0, INSTRUMENT_REMOVED, by command 0",
            "31 cancelled #1.1 SELL 20 at market, done 0, INSTRUMENT_REMOVED, by command 0");
        assertThat(buys(21, 1, 20, 100)).containsExactly("21 rejected 2 UNKNOWN_INSTRUMENT");
        assertThat(send(OPERATOR, removal())).hasSize(1).first().asString().endsWith("UNKNOWN_INSTRUMENT");
        assertThat(send(OPERATOR, new DefineInstrument().instrument(INSTRUMENT).tickSize(5).lotSize(10)
            .priceRange(50, 1_000).quantityRange(20, 5_000))).hasSize(1).first().asString().endsWith("ALREADY_DEFINED");
    }

    @Test
    @Rule("INS-1")
    void shouldBoundNotionalsAndOpenOrders() {
        rules(new Market().minNotional(2_000).maxOpenOrders(2));
        assertThat(buys(21, 1, 20, 95)).containsExactly("21 rejected 1 NOTIONAL_BELOW_MINIMUM");
        assertThat(buys(21, 1, 20, 100)).hasSize(1);
        assertThat(buys(21, 2, 20, 100)).hasSize(1);
        assertThat(buys(21, 3, 20, 100)).containsExactly("21 rejected 4 TOO_MANY_OPEN_ORDERS");
        assertThat(buys(22, 3, 20, 100)).hasSize(1);
    }

    @Tag(Suite.SLOW)
    @Test
    @Rule("SEQ-5")
    void shouldTellTenThousandEndingsInARecord() {
        for (int i = 1; i <= 10_003; i++) {
            buys(21, i, 20, 100);
        }
        final List<String> first = send(OPERATOR, removal());
        assertThat(first).hasSize(10_001).startsWith("1 removed, remaining 3");
        assertThat(time(2_000)).hasSize(3).last()
            .isEqualTo("21 cancelled #10002.1 BUY 20 at 100, done 0, INSTRUMENT_REMOVED, by command 0");
        assertThat(time(2_000)).isEmpty();
    }

    @Tag(Suite.SLOW)
    @Test
    @Rule("SEQ-5")
    void shouldNeitherFindNorTradeWhatHasEndedUntold() {
        for (int i = 1; i <= 10_002; i++) {
            buys(21, i, 20, 105);
        }
        buys(21, 10_003, 20, 110);
        assertThat(send(OPERATOR, filters(10, 10, 50, 1_000, 20, 5_000))).hasSize(10_001);
        assertThat(sells(31, 1, 20, 100)).hasSize(2 + 3).endsWith(
            "31 executed #10001.2 SELL 20 at 110, leaves 0, done 20, TAKER, trade 1",
            "21 executed #10002.1 BUY 20 at 110, leaves 0, done 20, MAKER, trade 1");
        assertThat(send(21, new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, 1))).hasSize(1).first()
            .asString().endsWith("UNKNOWN_ORDER");
    }

    @Test
    @Rule("RSK-1")
    void shouldKeepWhatAnInstrumentTrades() {
        final Market market = new Market();
        market.command.putI32(120, 1).putI32(124, 2);
        assertThat(rules(market)).containsExactly("1 InstrumentRulesChanged");
        assertThat(rules(new Market())).hasSize(1).first().asString().endsWith("INVALID_COMBINATION");
    }

    @Test
    @Rule("INS-1")
    void shouldHoldRulesToTheirRanges() {
        assertThat(rules(new Market().entryBand(10_001))).hasSize(1).first().asString().endsWith("INVALID_FIELD");
        assertThat(rules(new Market().breaker(100, 17, 1))).hasSize(1).first().asString().endsWith("INVALID_FIELD");
        assertThat(rules(new Market().breaker(100, 1, 1))).containsExactly("1 InstrumentRulesChanged");
        assertThat(rules(new Market().breaker(100, 16, 1))).containsExactly("1 InstrumentRulesChanged");
        assertThat(send(21, buy(1, 20).at(100))).hasSize(3);
    }
}
