package io.everbook.site.aeron.validation;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class StatusRepeatsTest {
    private static final int WINDOW = 1 << 16;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final StatusRepeats statuses = new StatusRepeats();
    private long nowNs;

    @Test
    void shouldSayThriceWhatIsNewAndThenOftenEnoughToLive() {
        assertThat(sent(3, 0, WINDOW)).isEqualTo(3);

        assertThat(sent(40, 0, WINDOW)).isEqualTo(10);
    }

    @Test
    void shouldSayAtOnceWhatChanged() {
        sent(9, 0, WINDOW);

        assertThat(sent(1, 64, WINDOW)).isEqualTo(1);
        assertThat(sent(1, 64, WINDOW / 2)).isEqualTo(1);
        assertThat(sent(3, 64, WINDOW / 2)).isEqualTo(2);
    }

    @Test
    void shouldSpareNoneThatComesAsSeldomAsAeronMeans() {
        for (int i = 0; i < 20; i++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(200);
            assertThat(statuses.isSpare(1, 0, WINDOW, nowNs)).isFalse();
        }
    }

    private int sent(final int messages, final int termOffset, final int window) {
        int sent = 0;
        for (int i = 0; i < messages; i++) {
            nowNs += INTERVAL_NS;
            sent += statuses.isSpare(1, termOffset, window, nowNs) ? 0 : 1;
        }
        return sent;
    }
}
