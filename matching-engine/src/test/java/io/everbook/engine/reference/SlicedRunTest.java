package io.everbook.engine.reference;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code ./everbook verify --engine} plays millions of commands. {@code -Deverbook.seed=N} repeats one seed. */
class SlicedRunTest {
    private static final int COMMANDS = Integer.getInteger("everbook.commands", 4_000);
    private static final int SEEDS = 6;

    @Test
    void shouldGiveTheSameResultsHoweverWorkIsDividedIntoRecords() {
        final Tally tally = new Tally();
        final long first = Long.getLong("everbook.seed", 1);

        for (long seed = first; seed < first + SEEDS; seed++) {
            assertThat(SlicedRun.failure(seed, COMMANDS, tally)).isNull();
        }

        assertThat(SlicedRun.EXPECTED).allMatch(what -> tally.of(what) > 0);
    }
}
