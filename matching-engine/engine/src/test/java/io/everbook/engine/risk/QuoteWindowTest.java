package io.everbook.engine.risk;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** MMP-1: the window of a quote's protection goes on in sixteenths. */
class QuoteWindowTest {
    private final Quote quote = new Quote(0, 1, 1);

    @Test
    void shouldForgetWhatIsOlderThanTheWindow() {
        quote.protect(16, 100, false);
        assertThat(quote.traded(100, 40)).isFalse();
        assertThat(quote.traded(115, 59)).isFalse();
        assertThat(quote.quantity(115)).isEqualTo(99);
        assertThat(quote.quantity(116)).isEqualTo(59);
        assertThat(quote.traded(116, 40)).isFalse();
        assertThat(quote.traded(116, 1)).isTrue();
        assertThat(quote.isTriggered()).isTrue();
    }

    @Test
    void shouldBeginAnewWhenItIsSet() {
        quote.protect(16, 10, false);
        assertThat(quote.traded(3, 10)).isTrue();
        quote.protect(16, 10, false);
        assertThat(quote.isTriggered()).isFalse();
        assertThat(quote.quantity(3)).isZero();
        assertThat(quote.traded(4, 9)).isFalse();
    }

    @Test
    void shouldCoverNoOrdersWithoutALimit() {
        quote.protect(16, 0, true);

        assertThat(quote.windowNs()).isEqualTo(16);
        assertThat(quote.coversOrders()).isFalse();
    }
}
