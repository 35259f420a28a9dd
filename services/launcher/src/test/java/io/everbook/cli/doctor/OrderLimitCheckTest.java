package io.everbook.cli.doctor;

import io.everbook.site.PeerStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class OrderLimitCheckTest {
    @ParameterizedTest
    @CsvSource({"7, 2, 0", "8, 0, 0", "8, 2, 1"})
    void shouldFailOnlyIfALimitCanBeSetAndIsMissing(final int version, final long unlimited, final int failures) {
        final Findings findings = new Findings();

        OrderLimitCheck.run(new PeerStatus(1, 0, "alpha", 0, 0, 9, 0, 0, 0, 0, 0, 0, version, 8, true, false, 0, "", "",
            Map.of(PeerStatus.UNLIMITED_INSTRUMENTS, unlimited)), findings);

        assertThat(findings.wrong()).hasSize(failures).allMatch(finding -> finding.found().endsWith(": 2"));
    }
}
