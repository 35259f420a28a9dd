package io.everbook.site.aeron.log;

import io.everbook.site.SnapshotRule;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class LogSnapshotsTest {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long BEGIN_NS = 7 * INTERVAL_NS + 1;
    private static final Path NOWHERE = Path.of("nowhere");

    private final LogSnapshots snapshots = new LogSnapshots(new SnapshotRule(10_000, 3), NOWHERE, NOWHERE);

    @Test
    void shouldBeDueOncePastEachMultipleOfTheInterval() {
        assertThat(snapshots.isDue(BEGIN_NS)).isFalse();
        assertThat(snapshots.isDue(8 * INTERVAL_NS - 1)).isFalse();
        assertThat(snapshots.isDue(8 * INTERVAL_NS)).isTrue();
        assertThat(snapshots.isDue(8 * INTERVAL_NS + 1)).isFalse();
        assertThat(snapshots.isDue(11 * INTERVAL_NS + 1)).isTrue();
        assertThat(snapshots.isDue(12 * INTERVAL_NS - 1)).isFalse();
    }

    @Test
    void shouldHaveTheLogComeByOnlyForWhatNoSnapshotHolds() {
        snapshots.isDue(BEGIN_NS);
        assertThat(snapshots.dueNs(0)).isEqualTo(Long.MAX_VALUE);
        assertThat(snapshots.dueNs(5)).isEqualTo(8 * INTERVAL_NS);

        snapshots.take(5, new LogState(0, 0, List.of(), new CompletableFuture<>()));

        assertThat(snapshots.dueNs(5)).isEqualTo(Long.MAX_VALUE);
        assertThat(snapshots.dueNs(6)).isEqualTo(8 * INTERVAL_NS);
    }

    @Test
    void shouldFollowALogWhoseTimeGoesBackFarButNotOneThatGoesBackALittle() {
        snapshots.isDue(3_000 * INTERVAL_NS);

        assertThat(snapshots.isDue(BEGIN_NS)).isFalse();
        assertThat(snapshots.isDue(8 * INTERVAL_NS)).isTrue();
        assertThat(snapshots.isDue(8 * INTERVAL_NS - 1)).isFalse();
        assertThat(snapshots.isDue(8 * INTERVAL_NS)).isFalse();
    }

    @Test
    void shouldNeverBeDueWithoutAnInterval() {
        final LogSnapshots none = new LogSnapshots(new SnapshotRule(0, 3), NOWHERE, NOWHERE);

        assertThat(none.isDue(BEGIN_NS)).isFalse();
        assertThat(none.isDue(9 * INTERVAL_NS)).isFalse();
        assertThat(none.dueNs(5)).isEqualTo(Long.MAX_VALUE);
    }
}
