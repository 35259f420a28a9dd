package io.everbook.gateway.json;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class NameWindowTest {
    @Test
    void shouldHoldExactlyTheNewestEntriesWhileItGrowsWrapsShrinksAndIsRestored() {
        NameWindow window = new NameWindow();
        long first = 1;
        for (long last = 1; last < 600; last++) {
            window.add(last, last, -last, 1);
            window.close(last, -last, OrderStatus.FILLED, last);
            first = Math.max(first, last - new int[] {5, 70, 0, 30}[(int) last / 150]);
            window.trim(first);
            if (last % 97 == 0) {
                final NameWindow.State saved = window.save(2);
                window = new NameWindow();
                window.restore(saved);
            }

            assertThat(window.forgottenNs()).isEqualTo(first - 1);
            assertThat(window.find(first - 1)).isNull();
            for (long each = first; each <= last; each++) {
                assertThat(window.find(each)).isEqualTo(new NameWindow.Entry(-each, 1, OrderStatus.FILLED, each))
                    .isEqualTo(window.findOrder(-each));
            }
        }
    }
}
