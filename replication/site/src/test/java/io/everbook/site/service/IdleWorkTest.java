package io.everbook.site.service;

import org.junit.jupiter.api.Test;

import static io.everbook.site.service.IdleWork.MAX_STEPS;
import static io.everbook.site.service.IdleWork.PERIOD_NS;
import static io.everbook.site.service.IdleWork.RECORD_NS;
import static org.assertj.core.api.Assertions.assertThat;

class IdleWorkTest {
    private static final long BUSY = PERIOD_NS / RECORD_NS;

    private int steps;
    private int commitAtStep = Integer.MAX_VALUE;
    private final IdleWork work = new IdleWork(() -> ++steps > 0, () -> steps < commitAtStep);

    @Test
    void shouldWorkBetweenTheCommandsOfAQuietSiteUntilMoreIsCommitted() {
        work.poll(BUSY - 1, PERIOD_NS);
        assertThat(steps).as("in the duty cycle of a record").isZero();

        work.poll(BUSY - 1, PERIOD_NS + 1);
        assertThat(steps).isEqualTo(MAX_STEPS);

        commitAtStep = MAX_STEPS + 3;
        work.poll(BUSY - 1, PERIOD_NS + 2);
        assertThat(steps).isEqualTo(commitAtStep);
    }

    @Test
    void shouldLeaveTheGapsOfABusySiteAlone() {
        work.poll(BUSY, PERIOD_NS);
        work.poll(BUSY, 2 * PERIOD_NS - 1);
        assertThat(steps).isZero();

        work.poll(BUSY, 2 * PERIOD_NS);
        assertThat(steps).isEqualTo(MAX_STEPS);
    }
}
