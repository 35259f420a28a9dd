package io.everbook.site.service;

import io.everbook.site.metrics.StatusMetrics;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class TermsTest {
    private static final LeaderMoves.Step NONE = new LeaderMoves.Step(0, 0, -1, 0);

    private final StatusMetrics metrics = new StatusMetrics();
    private final Terms terms = new Terms(metrics);

    @Test
    void shouldCountElectionsUnderItsOwnLeadButNotMoves() {
        final LeaderMoves.Step move = new LeaderMoves.Step(1, LeaderMoves.ELECT, 2, 50);

        terms.onTerm(0, 0, 1_000_000, false, NONE);
        assertThat(told()).containsEntry("termGapUs", 0L).containsEntry("termsLostAlive", 0L);
        terms.onTerm(10, 2_000_000, 302_000_000, true, NONE);
        assertThat(told()).containsEntry("termGapUs", 300_000L).containsEntry("termsLostAlive", 0L);
        terms.onTerm(50, 0, 0, false, move);
        terms.onTerm(60, 0, 0, true, move);
        assertThat(told()).containsEntry("termsLostAlive", 0L);
        terms.onTerm(70, 0, 0, false, move);
        assertThat(told()).containsEntry("termsLostAlive", 1L);
    }

    private Map<String, Long> told() {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return StatusMetrics.decode(buffer, 0, metrics.encode(buffer, 0));
    }
}
