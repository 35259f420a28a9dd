package io.everbook.gateway.fix;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class HeartbeatTimerTest {
    private final HeartbeatTimer timer = new HeartbeatTimer(100, 0);

    @Test
    void shouldDisconnectOnlyAClientThatIgnoresTheTestRequest() {
        assertThat(poll(0, 199)).containsExactly("100 HEARTBEAT", "120 TEST_REQUEST");
        timer.onReceived();
        assertThat(poll(200, 441))
            .containsExactly("220 HEARTBEAT", "320 HEARTBEAT", "321 TEST_REQUEST");
        assertThat(poll(442, 442)).containsExactly("442 DISCONNECT");
    }

    @Test
    void shouldSendNothingWhileMessagesFlow() {
        for (long time = 0; time < 900; time += 90) {
            timer.onSent();
            timer.onReceived();
            assertThat(poll(time, time + 89)).isEmpty();
        }
    }

    @Test
    void shouldReadTheSocketAfterAStallBeforeItDisconnects() {
        poll(0, 120);
        assertThat(poll(9_000, 9_000)).isEmpty();
        timer.onReceived();
        assertThat(poll(9_001, 9_002)).containsExactly("9001 HEARTBEAT");
    }

    private List<String> poll(final long from, final long to) {
        return LongStream.rangeClosed(from, to).mapToObj(time -> time + " " + timer.poll(time))
            .filter(action -> !action.endsWith("NONE")).toList();
    }
}
