package io.everbook.site.inquiry;

import io.everbook.api.ParticipantKey;
import io.everbook.site.state.SiteState;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class PageReadsTest {
    private static final StateRequest REQUEST = new StateRequest(1, 0, 0, 21, "", new byte[0], "", "");

    @Test
    void shouldLeaveRoomForTheOperatorHoweverManySessionsWait() {
        final List<Integer> started = new ArrayList<>();
        final PageReads reads =
            new PageReads(new SiteState().reads(), participant -> participant != 2 && started.add(participant));
        reads.ofSession(REQUEST, ParticipantKey.configured(2));
        reads.ofSession(REQUEST, ParticipantKey.configured(3)).cancel(false);
        for (int participant = 4; participant < 260; participant++) {
            reads.ofSession(REQUEST, ParticipantKey.configured(participant));
            reads.poll();
        }

        assertThat(started).containsExactly(4, 5, 6, 7);
        assertThat(reads.ofOperator(REQUEST, ParticipantKey.configured(1))).as("queued, not dropped").isNotDone();
    }
}
