package io.everbook.engine.reference;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@code ./everbook verify --engine --hostile-policies} plays millions.
 */
@Tag(Suite.MEDIUM)
class HostilePoliciesTest {
    private static final int COMMANDS = 5_000;

    /** By the last, a hidden order comes to rest and expires in one record. */
    @ParameterizedTest
    @ValueSource(longs = {-1, 1, 2, 3, 4, 5, 6, 1948435567717149574L})
    void shouldKeepEveryInvariantWhateverPoliciesDo(final long seed) {
        final Tally tally = new Tally();
        assertThat(HostileRun.failure(seed, COMMANDS, tally)).isNull();
        assertThat(tally.of("event PolicyFailed")).isPositive();
        assertThat(tally.of("event OrderExecuted")).isPositive();
    }
}
