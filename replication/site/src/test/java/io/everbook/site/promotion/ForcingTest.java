package io.everbook.site.promotion;

import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class ForcingTest {
    private static final long INTERVAL_NS = TimeUnit.HOURS.toNanos(1);

    @TempDir
    private Path directory;
    private final Queue<Runnable> pending = new ArrayDeque<>();
    private long written = 7;

    @Test
    void shouldTellWhatWasWrittenBeforeItBeganAndRestInBetween() {
        JournalWriter.open(JournalConfig.builder().directory(directory).conclude()).close();
        final Forcing forcing = new Forcing(directory, () -> written, pending::add);
        final long dueNs = System.nanoTime() + INTERVAL_NS + 1;

        forcing.poll(dueNs, INTERVAL_NS);
        written = 9;
        assertThat(forcing.forced()).isZero();
        pending.remove().run();
        assertThat(forcing.forced()).isEqualTo(7);

        forcing.poll(dueNs + INTERVAL_NS, INTERVAL_NS);
        assertThat(pending).isEmpty();

        forcing.poll(dueNs + INTERVAL_NS + 1, INTERVAL_NS);
        pending.remove().run();
        assertThat(forcing.forced()).isEqualTo(9);
    }

    @Test
    void shouldTellNothingThatItCouldNotForceAndTryAgain() {
        final Forcing forcing = new Forcing(directory, () -> written, pending::add);
        final long dueNs = System.nanoTime() + INTERVAL_NS + 1;

        forcing.poll(dueNs, INTERVAL_NS);
        pending.remove().run();
        assertThat(forcing.forced()).isZero();

        JournalWriter.open(JournalConfig.builder().directory(directory).conclude()).close();
        forcing.poll(dueNs + INTERVAL_NS + 1, INTERVAL_NS);
        pending.remove().run();
        assertThat(forcing.forced()).isEqualTo(7);
    }
}
