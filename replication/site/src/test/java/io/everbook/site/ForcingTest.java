package io.everbook.site;

import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;

class ForcingTest {
    private static final long INTERVAL_NS = TimeUnit.HOURS.toNanos(1);

    @TempDir
    private Path directory;
    private long written = 7;

    @Test
    void shouldTellWhatWasWrittenBeforeItBeganAndRestInBetween() {
        JournalWriter.open(JournalConfig.builder().directory(directory).conclude()).close();
        final Forcing forcing = new Forcing(directory, () -> written);
        final long dueNs = System.nanoTime() + INTERVAL_NS + 1;

        forcing.poll(dueNs, INTERVAL_NS);
        written = 9;
        Deadline.await(30, () -> "the first force", () -> forcing.forced() > 0);
        forcing.poll(dueNs + INTERVAL_NS, INTERVAL_NS);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        assertThat(forcing.forced()).isEqualTo(7);

        Deadline.await(30, () -> "the second force", () -> {
            forcing.poll(dueNs + INTERVAL_NS + 1, INTERVAL_NS);
            return forcing.forced() == 9;
        });
    }

    @Test
    void shouldTellNothingThatItCouldNotForce() {
        final Forcing forcing = new Forcing(directory, () -> written);

        forcing.poll(System.nanoTime() + INTERVAL_NS + 1, INTERVAL_NS);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));

        assertThat(forcing.forced()).isZero();
    }
}
