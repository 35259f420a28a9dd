package io.everbook.gateway.transport;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class ThrottledLogTest {
    @Test
    void shouldLimitLinesPerMinuteAndCountTheRest() {
        final List<String> lines = new ArrayList<>();
        final ThrottledLog log = new ThrottledLog("FIX", lines::add, 0);
        IntStream.range(0, 1_000).forEach(i -> log.warn("client " + i / 2));
        log.tick(ThrottledLog.PERIOD_NS - 1);
        assertThat(lines).hasSize(ThrottledLog.LINES_MAX).doesNotHaveDuplicates();

        log.tick(ThrottledLog.PERIOD_NS);
        log.warn("client 0");
        assertThat(lines).endsWith("900 more FIX warnings were suppressed in the last minute", "client 0");
    }
}
