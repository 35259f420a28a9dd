package io.everbook.engine.risk;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OrderFundsTest {
    private final OrderFunds funds = new OrderFunds();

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

    @Test
    void shouldKeepRowsApartAcrossPagesAndGaps() {
        funds.set(50_000, OrderFunds.CREDIT, 9);
        for (int order = 0; order < 3_000; order++) {
            funds.enter(order, order + 1);
        }

        for (int order = 0; order < 200_000; order += order < 3_000 ? 1 : 500) {
            assertThat(funds.get(order, OrderFunds.RATES)).isEqualTo(order < 3_000 ? order + 1 : 0);
        }
        assertThat(funds.get(50_000, OrderFunds.CREDIT)).isEqualTo(9);
    }

    @Test
    void shouldHaveNothingForTheOrderAfterTheLast() {
        funds.enter(0, 1);
        assertThat(funds.get(1, 0)).isZero();
    }
}
