package io.everbook.site.health;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LostLogonsTest {
    private static final long MS = 1_000_000;

    /** A peer redirects a client at R, and the leader serves one at S. */
    @ParameterizedTest
    @CsvSource({
        "R1000 R2000, true",
        "R1000 R1010 R1000, false",
        "R1000 S1020 R2000 S2020, false",
        "S990 R1000 S1990 R2000, false",
        "R1000 R2000 S2100, false",
        "R1000 S1020 R2000 S1020 R3000, true",
        "R1000 R12000, false"})
    void shouldReportOnlyRepeatedRedirectsWithoutALogon(final String events, final boolean isRepeated) {
        final LostLogons logons = new LostLogons(0);
        long nowNs = 0;
        for (final String event : events.split(" ")) {
            final long atNs = Long.parseLong(event.substring(1)) * MS;
            nowNs = Math.max(nowNs, atNs);
            if (event.startsWith("R")) {
                logons.onRedirect(atNs);
            } else {
                logons.onServed(atNs);
            }
        }

        assertThat(logons.isRepeated(nowNs)).isEqualTo(isRepeated);
        assertThat(logons.isRepeated(nowNs + 10_000 * MS)).as("when the client has stopped").isFalse();
    }
}
