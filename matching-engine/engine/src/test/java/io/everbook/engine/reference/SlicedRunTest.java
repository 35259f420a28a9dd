package io.everbook.engine.reference;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.reference.DifferentialTest.assertReached;
import static org.assertj.core.api.Assertions.assertThat;

/** {@code ./everbook verify --engine} plays millions of commands. {@code -Deverbook.seed=N} repeats one seed. */
class SlicedRunTest {
    private static final int COMMANDS = Integer.getInteger("everbook.commands", 4_000);
    private static final int SEEDS = 6;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldGiveTheSameResultsHoweverWorkIsDividedIntoRecords() {
        final Tally tally = new Tally();
        final long first = Long.getLong("everbook.seed", 1);

        for (long seed = first; seed < first + SEEDS; seed++) {
            assertThat(SlicedRun.failure(seed, COMMANDS, tally)).isNull();
        }

        assertReached(tally, SlicedRun.EXPECTED);
    }

    @Test
    void shouldMoveTheSameMoneyHoweverWorkIsDividedIntoRecords() {
        final Tally tally = new Tally();

        for (long seed = -1; seed >= -3; seed--) {
            assertThat(SlicedRun.failure(seed, COMMANDS / 2, tally)).isNull();
        }

        assertReached(tally, List.of("check M1", "check M4", "check M5", "check WRK-1 same state"));
    }
}
