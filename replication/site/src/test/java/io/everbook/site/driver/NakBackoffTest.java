package io.everbook.site.driver;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class NakBackoffTest {
    private final NakBackoff backoff = new NakBackoff();
    private long nowMs;

    @Test
    void shouldDoubleTheIntervalOfARepeatedNakUpToALimit() {
        assertThat(sentDuring(1, 0, 520)).containsExactly(0, 1, 3, 7, 15, 31, 63, 127, 255, 383, 511);
    }

    @Test
    void shouldRequestANewGapAtOnceAndRepeatItAfterHalfTheLastInterval() {
        sentDuring(1, 0, 40);

        assertThat(sentDuring(1, 32, 50)).containsExactly(0, 16, 48);
    }

    @Test
    void shouldStartAgainForAnotherStreamAndAfterAQuietTime() {
        sentDuring(1, 0, 200);
        assertThat(sentDuring(2, 0, 4)).containsExactly(0, 1, 3);

        nowMs += 300;
        assertThat(sentDuring(1, 32, 4)).containsExactly(0, 1, 3);
    }

    /** Offers a NAK every millisecond, as the driver does, and returns after how many each one was sent. */
    private List<Integer> sentDuring(final int session, final int offset, final int durationMs) {
        final List<Integer> sent = new ArrayList<>();
        for (int ms = 0; ms < durationMs; ms++, nowMs++) {
            if (backoff.admits(session, 100, 7, offset, TimeUnit.MILLISECONDS.toNanos(nowMs))) {
                sent.add(ms);
            }
        }
        return sent;
    }
}
