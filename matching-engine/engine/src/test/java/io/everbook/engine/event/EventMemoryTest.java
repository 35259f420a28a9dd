package io.everbook.engine.event;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class EventMemoryTest {
    @Test
    void shouldGrowAndKeepWhatItHolds() {
        final EventMemory events = new EventMemory();
        final int capacity = events.buffer().capacity();
        final int many = capacity / 104 + 10;
        for (int i = 0; i < many; i++) {
            events.buffer().putLong(events.claim(104), i);
        }
        assertThat(events.count()).isEqualTo(many);
        assertThat(events.length()).isEqualTo(many * 104);
        assertThat(events.buffer().capacity())
            .isGreaterThanOrEqualTo(EventMemory.HEADROOM + events.length() + 8).isEqualTo(2 * capacity);
        for (int i = 0; i < many; i++) {
            assertThat(events.buffer().getLong(EventMemory.HEADROOM + i * 104)).isEqualTo(i);
        }
        events.clear();
        assertThat(events.length()).isZero();
        assertThat(events.count()).isZero();
    }
}
