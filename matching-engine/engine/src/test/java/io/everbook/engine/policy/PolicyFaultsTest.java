package io.everbook.engine.policy;

import io.everbook.protocol.PolicyKind;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class PolicyFaultsTest {
    private static final int INSTRUMENTS = 20;

    private final PolicyFaults faults = new PolicyFaults();

    @Test
    void shouldNoteAsManyInstrumentsAsOneCommandReaches() {
        IntStream.range(0, INSTRUMENTS).forEach(id -> faults.raise(PolicyKind.RISK, id, new IllegalStateException()));
        IntStream.range(INSTRUMENTS, 2 * INSTRUMENTS).forEach(faults::halt);
        assertThat(faults.count()).isEqualTo(2 * INSTRUMENTS);
        for (int row = 0; row < faults.count(); row++) {
            assertThat(faults.instrument(row)).isEqualTo(row);
            assertThat(faults.failed(row, PolicyKind.RISK)).isEqualTo(row < INSTRUMENTS);
            assertThat(faults.halts(row)).isEqualTo(row >= INSTRUMENTS);
        }
    }
}
