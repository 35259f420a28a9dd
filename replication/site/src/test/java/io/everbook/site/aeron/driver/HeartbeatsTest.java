package io.everbook.site.aeron.driver;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class HeartbeatsTest {
    private static final int HEADER = 32;
    private static final int MANY = 100;

    private final Heartbeats heartbeats = new Heartbeats();

    @Test
    void shouldSendOneInFourWhereNothingIsNew() {
        sent(MANY, 1);

        assertThat(sent(4 * MANY, 1)).isEqualTo(MANY);
    }

    @Test
    void shouldSendTheFirstAfterAMessage() {
        sent(MANY, 1);

        assertThat(sent(3, 2)).isEqualTo(3);
    }

    @Test
    void shouldSendEveryHeartbeatThatReportsANewPosition() {
        for (int i = 0; i < MANY; i++) {
            assertThat(sent(1, 1) + sent(1, 2)).isEqualTo(2);
        }
    }

    @Test
    void shouldSlowDownSetupFramesUntilTheReceiverResponds() {
        assertThat(setupsSent(30)).isEqualTo(30);
        assertThat(setupsSent(MANY)).isEqualTo(MANY / 10);

        heartbeats.onStatus();
        assertThat(setupsSent(30)).isEqualTo(30);
    }

    private long setupsSent(final int due) {
        return IntStream.range(0, due).filter(frame -> !heartbeats.isSpareSetup()).count();
    }

    private int sent(final int heartbeatCount, final int position) {
        final ByteBuffer packet = ByteBuffer.allocateDirect(HEADER).putInt(Long.BYTES, position);
        int sent = 0;
        for (int i = 0; i < heartbeatCount; i++) {
            sent += heartbeats.isSpare(packet) ? 0 : 1;
        }
        return sent;
    }
}
