package io.everbook.site.state;

import io.everbook.site.metrics.StatusMetrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.assertj.core.api.Assertions.assertThat;

class DiskReserveTest {
    @TempDir
    private Path directory;

    private final DiskState state = new DiskState(new StatusMetrics());
    private long freeMb;

    @Test
    void shouldReleaseTheReserveWhenShortAndTakeItBackWithAMargin() {
        final DiskReserve reserve = new DiskReserve(directory, 16, state, () -> freeMb << 20);
        final Path file = directory.resolve(DiskReserve.FILE);

        assertThat(missingMb(reserve, 32)).isZero();
        assertThat(missingMb(reserve, 16)).isZero();
        assertThat(file).isEmptyFile();
        assertThat(state.needsReport(0)).isFalse();

        assertThat(missingMb(reserve, 15)).isPositive();
        assertThat(missingMb(reserve, 39)).isEqualTo(1);
        assertThat(file).doesNotExist();
        assertThat(state.needsReport(0)).isTrue();

        assertThat(missingMb(reserve, 40)).isZero();
        assertThat(file).exists();
        SiteDirectory.open(directory).close();
        assertThat(file).as("after a crash").doesNotExist();
    }

    @Test
    void shouldHoldNothingIfDisabledOrShortFromTheStart() {
        assertThat(missingMb(new DiskReserve(directory, 0, state, () -> freeMb << 20), 0)).isZero();
        assertThat(missingMb(new DiskReserve(directory, 16, state, () -> freeMb << 20), 31)).isEqualTo(9);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldNotTakeTheFirstReserveOnTheInquiryThread() {
        final List<Thread> threads = new CopyOnWriteArrayList<>();
        final DiskReserve reserve = new DiskReserve(directory, 16, state, () -> {
            threads.add(Thread.currentThread());
            return Long.MAX_VALUE;
        });
        reserve.onStart();
        reserve.doWork();
        reserve.onClose();

        assertThat(threads).first().isNotSameAs(Thread.currentThread());
        assertThat(directory).isEmptyDirectory();
    }

    private long missingMb(final DiskReserve reserve, final long free) {
        freeMb = free;
        reserve.measure();
        return state.missingBytes() >> 20;
    }
}
