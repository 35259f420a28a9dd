package io.everbook.testkit.verify.simulation;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Random schedules find each injected bug, and the expected check reports it. */
@Tag(Suite.SLOW)
@ExtendWith(WithRules.class)
class InjectedBugSearchTest {
    @ParameterizedTest
    @CsvSource({"RELEASE_ON_ACKNOWLEDGEMENT, M4_RELEASED_WHEN_SAFE", "CANCEL_AFTER_COMMIT, M3_PAID_IS_GONE",
        "MARK_WITHOUT_THE_RIGHT, M4_RELEASED_WHEN_SAFE", "HELD_OUTLIVES_PROMOTION, CANCELLED_NOT_PAID",
        "COMMIT_BEFORE_TERM, ONLY_COMMITTED", "LOST_LOG_TRUSTED, ADMISSION", "EARLY_VOTE, ADMISSION",
        "LOSS_WITHOUT_CONSENT, TAKEOVER", "OWN_CLOCK, LOG_TIME"})
    void shouldFindAnInjectedBug(final InjectedBug bug, final Violation.Check check) {
        assertThat(new Campaign(bug).run(1, 2_000).check()).isEqualTo(check);
    }

    @Test
    void shouldKeepTheFaultThatMattersWhenItShrinksASchedule() {
        assertThat(new Campaign(InjectedBug.BACKUP_TRUSTED).run(1, 1_000).trace())
            .anyMatch(line -> line.contains("-restored"));
    }
}
