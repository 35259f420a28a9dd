package io.everbook.site.health;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LostLogonsTest {
    private static final long MS = 1_000_000;

    /** A peer redirects a client at R, the leader serves one at S, and nothing happens until W. */
    @ParameterizedTest
    @CsvSource({
        "R1000 R2000 W2600, true",
        "R1000 R2000 R2300 R2600, true",
        "R1000 R5000 W5400, false",
        "R1000 R1010 R1000 W2000, false",
        "R1000 S1020 R2000 S2020 W3000, false",
        "S990 R1000 S1990 R2000 W3000, false",
        "R1000 R2000 S2100 W3000, false",
        "R1000 S1020 R2000 S1020 R3000 W3600, true",
        "R1000 R2000 S2600 R4000 W5000, false",
        "R1000 R12000 W13000, false"})
    void shouldReportOnlyRepeatedRedirectsWithoutALogon(final String events, final boolean isRepeated) {
        final LostLogons logons = new LostLogons(0);
        long nowNs = 0;
        for (final String event : events.split(" ")) {
            final long atNs = Long.parseLong(event.substring(1)) * MS;
            nowNs = Math.max(nowNs, atNs);
            if (event.startsWith("R")) {
                logons.onRedirect(atNs);
            } else if (event.startsWith("S")) {
                logons.onServed(atNs);
            }
        }

        assertThat(logons.isRepeated(nowNs)).isEqualTo(isRepeated);
        assertThat(logons.isRepeated(nowNs + 10_000 * MS)).as("when the client has stopped").isFalse();
    }
}
