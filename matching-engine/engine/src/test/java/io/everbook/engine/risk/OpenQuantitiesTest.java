package io.everbook.engine.risk;

import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class OpenQuantitiesTest {
    private static final int ORDERS = 400;

    private final OpenQuantities open = new OpenQuantities();

    @Test
    void shouldSumWhatWasLastCountedByAccountInstrumentAndSide() {
        for (int order = 0; order < ORDERS; order++) {
            assertThat(open.of(order)).isZero();
            count(order, 1_000);
            count(order, order);
        }
        for (int order = 0; order < ORDERS; order += 2) {
            assertThat(open.of(order)).isEqualTo(order);
            assertThat(open.sum(order / 8, order & 4, side(order))).isEqualTo(order + order + 1);
        }
        assertThat(open.sum(ORDERS, 0, Side.BUY.value())).isZero();
    }

    @Test
    void shouldTakeAFirstOrderOfAnySlot() {
        count(5_000, 7);
        assertThat(open.of(5_000)).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSubtractAPartAlsoForAnAccountWithoutOrders(final boolean caps) {
        open.cap(caps);
        count(8, 10);
        assertThat(open.isCapped()).isEqualTo(caps);
        assertThat(open.sumLess(1, 0, side(8), 3)).isEqualTo(7);

        open.removeAccount(1);
        assertThat(open.sumLess(1, 0, side(8), 3)).isEqualTo(-3);
    }

    /** Two orders each share all three. */
    private void count(final int order, final long quantity) {
        open.count(order, order / 8, order & 4, side(order), quantity);
    }

    private static int side(final int order) {
        return ((order & 2) == 0 ? Side.BUY : Side.SELL).value();
    }
}
