package io.everbook.engine.risk;

import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderSlab;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class OrderFundsTest {
    private final OrderSlab slab = new OrderSlab(100_000, OrderId.MAX_GENERATION);
    private final OrderFunds funds = new OrderFunds(slab);

    @Test
    void shouldForgetTheOrderThatHadTheSlotBefore() {
        for (int order = 0; order < 9; order++) {
            funds.enter(order, 1);
            for (int word = 0; word < OrderFunds.WORDS; word++) {
                funds.set(order, word, 10 * order + word);
            }
        }
        funds.enter(4, 7);
        for (int word = 0; word < OrderFunds.WORDS; word++) {
            assertThat(funds.get(4, word)).isEqualTo(word == OrderFunds.RATES ? 7 : 0);
            assertThat(funds.get(3, word)).isEqualTo(30 + word);
            assertThat(funds.get(5, word)).isEqualTo(50 + word);
            assertThat(funds.get(1_000, word)).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {BalanceTable.NO_ROW, 0, 5, Integer.MAX_VALUE})
    void shouldKeepTheReservedAssetAndTheRowOfItsBalanceApart(final int balanceRow) {
        funds.enter(3, 0);
        funds.asset(3, Integer.MAX_VALUE, balanceRow);

        assertThat(OrderFunds.asset(slab.row(3))).isEqualTo(Integer.MAX_VALUE);
        assertThat(OrderFunds.balanceRow(slab.row(3))).isEqualTo(balanceRow);
    }

    @Test
    void shouldKeepFundsApartFromTheOtherFieldsWhileTheSlabGrows() {
        for (int order = 0; order < 100_000; order++) {
            slab.terms(slab.allocate(), order, 2, 1);
            funds.enter(order, order + 1);
        }

        for (int order = 0; order < 100_000; order += 97) {
            assertThat(funds.get(order, OrderFunds.RATES)).isEqualTo(order + 1);
            assertThat(slab.price(order)).isEqualTo(order);
            assertThat(OrderId.generation(slab.number(order))).isEqualTo(1);
        }
    }
}
