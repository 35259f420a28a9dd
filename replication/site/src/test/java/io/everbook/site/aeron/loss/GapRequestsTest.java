package io.everbook.site.aeron.loss;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** The limits and corner cases that {@link LongLinkTest} does not reach. */
class GapRequestsTest {
    private static final int TERM = 1 << 22;
    private static final int FRAME = 64;

    private final ImageFrames frames = new ImageFrames(TERM, 0, 0, 0);
    private final LinkEstimate link = new LinkEstimate(0, 0);
    private final List<Long> requested = new ArrayList<>();
    private final GapRequests gaps = new GapRequests(frames, link, (position, length) -> requested.add(position), 0);

    @Test
    void shouldRequestFurtherGapsOnlyAsEarlierOnesAreFilled() {
        for (int i = 0; i < 2 * GapRequests.MAX_REQUESTS; i++) {
            receive((2L * i + 1) * FRAME, FRAME);
        }
        assertThat(requested).hasSize(GapRequests.MAX_REQUESTS);

        requested.clear();
        receive(0, FRAME);
        assertThat(requested).containsExactly(2L * GapRequests.MAX_REQUESTS * FRAME);
    }

    @Test
    void shouldLimitTheRequestedBytes() {
        for (int i = 1; i < 6; i++) {
            receive(2L * i * GapRequests.MAX_LENGTH, FRAME);
        }

        assertThat(requested).hasSize(GapRequests.MAX_BYTES / GapRequests.MAX_LENGTH);
    }

    @Test
    void shouldNotRequestTheRestOfPaddingThatReachedBeyondWhatWasAccepted() {
        receive(0, TERM / 2 - FRAME);
        frames.take(TERM / 2 - FRAME, 4 * FRAME);
        frames.onStatusMessage(0, TERM / 4);

        receive(TERM / 2 + 4 * FRAME, FRAME);

        assertThat(requested).containsExactly(TERM / 2 + 3L * FRAME);
    }

    @Test
    void shouldRequestAFrameThatWasReservedButNeverReachedTheDriver() {
        receive(0, FRAME);
        receive(FRAME, FRAME);

        gaps.onOldestGap(0, FRAME, 0);
        gaps.onOldestGap(0, FRAME, GapRequests.MAX_BACKOFF_NS - 1);
        assertThat(requested).containsExactly(0L);
    }

    private void receive(final long position, final int length) {
        assertThat(frames.take(position, length)).isTrue();
        link.onSent(position + length);
        gaps.onPacket(0);
    }
}
