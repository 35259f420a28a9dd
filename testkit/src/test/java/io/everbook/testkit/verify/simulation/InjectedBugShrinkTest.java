package io.everbook.testkit.verify.simulation;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/** Shows in the fast suite that the simulator can fail. Mutation tests leave it out, because it expects a failure. */
@ExtendWith(WithRules.class)
class InjectedBugShrinkTest {
    @Test
    void shouldFindAnInjectedBugAndShrinkItsSchedule() {
        final Campaign.Failure failure = new Campaign(InjectedBug.RELEASE_ON_ACKNOWLEDGEMENT).run(1, 100);

        assertThat(failure.check()).isEqualTo(Violation.Check.M4_RELEASED_WHEN_SAFE);
        assertThat(failure.steps()).isLessThan(Schedule.of(failure.seed()).steps().size());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStopAtTheSameSeedWithTheSameCountsOnAllCpus() {
        final Campaign serial = new Campaign(InjectedBug.RELEASE_ON_ACKNOWLEDGEMENT);
        final Campaign parallel = new Campaign(InjectedBug.RELEASE_ON_ACKNOWLEDGEMENT);

        assertThat(parallel.runOnAllCpus(1, 100)).isNotNull().isEqualTo(serial.run(1, 100));
        assertThat(parallel).usingRecursiveComparison().isEqualTo(serial);
    }
}
