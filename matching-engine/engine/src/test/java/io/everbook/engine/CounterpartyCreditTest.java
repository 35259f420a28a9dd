package io.everbook.engine;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.EngineRig.market;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * RSK-4 by a policy under which each account may owe each other one so much and no more.
 */
class CounterpartyCreditTest {
    private static final int CREDIT = 60;

    private final LedgerRig rig =
        new LedgerRig(EngineConfig.builder().logicVersion(2).risk("CREDIT", balances -> new Credit()).conclude());

    /** Account 5 offers 100, and behind it at the same price account 8. */
    @BeforeEach
    void offer() {
        rig.send(OPERATOR, new DefineAccount().account(8).participant(10));
        rig.send(OPERATOR, new ChangeSession().targetSession(102).account(8));
        rig.send(101, limit(1, SELL, 100, 100));
        rig.send(102, limit(1, SELL, 100, 100));
    }

    @Test
    @Rule("RSK-4")
    void shouldEndWhoMayNotTradeWithWhomItMeetsAndLeaveTheOther() {
        assertThat(rig.send(201, limit(1, BUY, 100, 50))).filteredOn(line -> line.contains("EXECUTED")).hasSize(2);
        assertThat(rig.send(201, limit(2, BUY, 100, 20))).noneMatch(line -> line.contains("EXECUTED"))
            .anyMatch(line -> line.contains("CANCELLED") && line.contains("INSUFFICIENT_BALANCE"));
        assertThat(rig.send(201, limit(3, BUY, 100, 10))).filteredOn(line -> line.contains("EXECUTED")).hasSize(2);

        assertThat(open(SELL)).isEqualTo(140);
        assertThat(open(BUY)).isZero();
        rig.copy();
        assertThat(rig.send(201, limit(4, BUY, 100, 10))).noneMatch(line -> line.contains("EXECUTED"));
    }

    @ParameterizedTest
    @Rule("RSK-4")
    @CsvSource({"60, 60", "70, 0", "200, 0"})
    void shouldFillAllAtOnceOrNothing(final long quantity, final long filled) {
        final List<String> events = rig.send(201, limit(1, BUY, 100, quantity).timeInForce(TimeInForce.FOK));

        assertThat(open(SELL)).isEqualTo(200 - filled);
        assertThat(events.stream().anyMatch(line -> line.contains("FILL_OR_KILL"))).isEqualTo(filled == 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"FIFO", "PRO_RATA"})
    void shouldPassNobodyOverWhoMayNotBeTradedWith(final Allocation allocation) {
        rig.rules(new ChangeInstrumentRules().allocation(allocation, 0));
        rig.send(201, limit(1, BUY, 100, 60));
        final long left = open(SELL);

        rig.send(201, market(2, BUY, 80));
        assertThat(open(SELL)).isEqualTo(left);
    }

    private long open(final Side side) {
        return rig.rig.engine().book(7).levels(side) == 0 ? 0 : rig.rig.engine().book(7).quantity(side, 0);
    }

    /** Nets what is bought and sold between two accounts. */
    private static final class Credit implements RiskPolicy {
        private final long[] bought = new long[100];
        private boolean isAsked;

        private static int pair(final RiskOrder trade) {
            return 10 * trade.account() + trade.counterparty();
        }

        private static long signed(final RiskOrder trade, final long quantity) {
            return trade.side() == BUY ? quantity : -quantity;
        }

        @Override
        public Reason judge(final RiskOrder order) {
            return Reason.NONE;
        }

        /** To be asked once, so that no order depends on it. */
        @Override
        public boolean judgesTrades() {
            if (isAsked) {
                throw new IllegalStateException("asked again");
            }
            isAsked = true;
            return true;
        }

        @Override
        public boolean mayTrade(final RiskOrder trade) {
            return Math.abs(bought[pair(trade)] + signed(trade, trade.quantity())) <= CREDIT;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return order.quoteAsset();
        }

        @Override
        public long reserve(final RiskOrder order) {
            return 0;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            bought[pair(order)] += signed(order, quantity);
        }

        @Override
        public void write(final LongConsumer out) {
            for (final long each : bought) {
                out.accept(each);
            }
        }

        @Override
        public void read(final LongSupplier in) {
            for (int i = 0; i < bought.length; i++) {
                bought[i] = in.getAsLong();
            }
        }
    }
}
