package io.everbook.site.health;

import io.everbook.site.PeerStatus;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class PeerRoundTripTest {
    @Test
    void shouldTakeAnAnswerForOneRoundTrip() {
        final PeerViews views = new PeerViews();
        final PeerStatus peer =
            new PeerStatus(0, 1, "beta", 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1, true, false, 0, "", "", Map.of());

        for (int i = 0; i < 8; i++) {
            views.onAnswer(peer, System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(104 + 10 * i));
        }

        assertThat(views.roundTripsUs()).containsExactly(Map.entry("1", 100_000L));
    }
}
