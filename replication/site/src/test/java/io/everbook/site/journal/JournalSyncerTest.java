package io.everbook.site.journal;

import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;

import static org.assertj.core.api.Assertions.assertThat;

class JournalSyncerTest {
    @TempDir
    private Path directory;
    private final Queue<Runnable> pending = new ArrayDeque<>();
    private long written = 7;

    @Test
    void shouldTellWhatWasWrittenBeforeItBeganAndRunOneSyncAtATime() {
        JournalWriter.open(JournalConfig.builder().directory(directory).conclude()).close();
        final JournalSyncer syncer = new JournalSyncer(directory, () -> written, pending::add);

        syncer.start();
        written = 9;
        syncer.start();
        assertThat(syncer.forced()).isZero();
        pending.remove().run();
        assertThat(syncer.forced()).isEqualTo(7);

        assertThat(pending).isEmpty();

        syncer.start();
        pending.remove().run();
        assertThat(syncer.forced()).isEqualTo(9);
    }

    @Test
    void shouldTellNothingThatItCouldNotForceAndTryAgain() {
        final JournalSyncer syncer = new JournalSyncer(directory, () -> written, pending::add);

        syncer.start();
        pending.remove().run();
        assertThat(syncer.forced()).isZero();

        JournalWriter.open(JournalConfig.builder().directory(directory).conclude()).close();
        syncer.start();
        pending.remove().run();
        assertThat(syncer.forced()).isEqualTo(7);
    }
}
