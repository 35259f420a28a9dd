package io.everbook.testing;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

import static org.assertj.core.api.Assertions.assertThat;

class TimingTest {
    @Test
    void shouldReportEachBoundOnOneLineWithoutFailing() {
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final Timing timing = new Timing(new PrintStream(printed));

        timing.atMost("failover, ms", 500, 500);
        timing.atMost("failover, ms", 501, 500);

        assertThat(printed.toString().replaceAll("for \\d+ ms", "for N ms").lines()).containsExactly(
            "TIMING met: failover, ms: 500.00, limit 500.00; the machine stalled for N ms",
            "TIMING missed: failover, ms: 501.00, limit 500.00; the machine stalled for N ms");
    }
}
