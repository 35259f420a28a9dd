package io.everbook.examples;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangePolicy;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Trades on the margin exchange, changes its policy and liquidates an account.
 */
@Timeout(120)
class MarginExchangeTest {
    private static final int OPERATOR = 1;

    @TempDir
    private Path directory;
    private final List<Reason> refused = new ArrayList<>();
    private EmbeddedExchange exchange;
    private long ids;

    @AfterEach
    void close() {
        exchange.close();
    }

    @Test
    void shouldCoverWhatAllOpenOrdersCanComeTo() {
        open();
        order(3, Side.SELL, 10);
        order(2, Side.BUY, 10);
        assertThat(position(2)).isEqualTo(10);
        for (int i = 0; i < 11; i++) {
            order(2, Side.SELL, 10);
        }
        assertThat(refused).as("ten close it, a hundred more are covered").isEmpty();

        order(2, Side.SELL, 1);
        assertThat(refused).containsExactly(Reason.RISK_REFUSED);
        order(3, Side.BUY, 100);
        assertThat(position(2)).isEqualTo(-90);
    }

    @Test
    void shouldChangeTheMarginAtASequenceAndComputeTheJournalAgainWithBoth() {
        open();
        order(3, Side.SELL, 60);
        order(2, Side.BUY, 60);
        submit(OPERATOR).submit(new ChangePolicy().risk("DOUBLE"));
        order(2, Side.BUY, 1);
        assertThat(refused).containsExactly(Reason.RISK_REFUSED);
        assertThatThrownBy(() -> submit(OPERATOR).submit(new ChangePolicy().risk("TRIPLE")))
            .isInstanceOf(EverbookException.class).hasMessageContaining("no RISK policy 'TRIPLE'")
            .hasMessageContaining("[DOUBLE]");
        final long hash = exchange.businessHash();

        reopen();
        assertThat(exchange.businessHash()).isEqualTo(hash);
        exchange.snapshot().join();
        reopen();
        assertThat(exchange.businessHash()).isEqualTo(hash);
        order(2, Side.BUY, 1);
        assertThat(refused).containsExactly(Reason.RISK_REFUSED, Reason.RISK_REFUSED);
    }

    @Test
    void shouldStopAtTheCreditBetweenTwoAccounts() {
        open();
        MarginExchange.define(exchange, 4);
        for (int i = 0; i < 2; i++) {
            order(3, Side.SELL, 100);
            order(2, Side.BUY, 100);
            order(2, Side.SELL, 100);
            order(4, Side.BUY, 100);
            order(4, Side.SELL, 100);
            order(3, Side.BUY, 100);
        }
        assertThat(position(2)).isZero();
        order(3, Side.SELL, 1);
        order(2, Side.BUY, 1);

        assertThat(position(2)).as("it has bought 200 from 3 already").isZero();
        assertThat(refused).isEmpty();
    }

    @Test
    void shouldCloseThePositionOfAnAccountThatIsUnderMargined() {
        open();
        order(3, Side.SELL, 50);
        order(2, Side.BUY, 50);
        order(3, Side.BUY, 50);
        MarginExchange.liquidate(exchange, 2);
        assertThat(position(2)).isEqualTo(50);

        submit(OPERATOR).submit(new AdjustBalance().account(2).asset(1).withdraw(600));
        submit(OPERATOR).submit(new ChangePolicy().risk("DOUBLE"));
        MarginExchange.liquidate(exchange, 2);
        assertThat(position(2)).isZero();
    }

    private void open() {
        exchange = MarginExchange.open(directory.resolve("exchange"));
        MarginExchange.define(exchange, 2, 3);
    }

    private void reopen() {
        exchange.close();
        exchange = MarginExchange.open(directory.resolve("exchange"));
    }

    private long position(final int account) {
        return ((MarginExchange.Margin) exchange.riskPolicy()).position(account);
    }

    private void order(final int session, final Side side, final long quantity) {
        submit(session).submit(
            new NewOrder().instrument(7).clientOrderId(0, ++ids).side(side).limit(1_000).quantity(quantity));
    }

    private TradingSession submit(final int session) {
        return exchange.logon(session, new EventListener() {
            @Override
            public void onCommandRejected(final CommandRejectedDecoder event) {
                refused.add(event.reason());
            }
        });
    }
}
