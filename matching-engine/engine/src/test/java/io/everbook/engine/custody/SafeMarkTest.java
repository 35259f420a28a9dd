package io.everbook.engine.custody;

import io.everbook.protocol.SafetyLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SafeMarkTest {
    private static final int SESSIONS = 2;

    private final SafeMark mark = new SafeMark();

    /** The last mark is record 10, at the time 1,000. */
    @ParameterizedTest
    @CsvSource({"100, 9, 11, 1100, true", "100, 9, 11, 1099, false", "0, 9, 11, 1100, false", "100, 9, 10, 1100, false",
        "100, 8, 10, 1100, true"})
    void shouldCallForAPeriodicMarkIfARecordOtherThanTheLastMarkIsNotSafe(
        final long intervalNs, final long safe, final long lastRecord, final long nowNs, final boolean isDue) {
        mark.configure(SafetyLevel.STANDBY, intervalNs);
        mark.advance(safe, 10, 1_000);

        assertThat(copy().intervalNs()).isEqualTo(intervalNs);
        assertThat(copy().isPeriodicMarkDue(lastRecord, nowNs)).isEqualTo(isDue);
    }

    @Test
    void shouldHaveStateToWriteAfterAnyChange() {
        assertThat(mark.isUsed()).isFalse();
        assertThat(List.<Consumer<SafeMark>>of(each -> each.advance(1, 2, 3), each -> each.await(0, 1),
            each -> each.configure(SafetyLevel.DISK, 0), each -> each.configure(SafetyLevel.STANDBY, 1)))
            .allMatch(change -> {
                final SafeMark changed = new SafeMark();
                change.accept(changed);
                return changed.isUsed();
            });
    }

    @Test
    void shouldKeepASessionWaitingUntilItsLastRequestIsSafe() {
        mark.await(1, 5);
        mark.await(0, 6);
        mark.await(1, 8);
        mark.await(0, 7);
        mark.advance(7, 9, 0);
        final SafeMark restored = copy();

        assertThat(restored.takeFirst()).isOne();
        assertThat(restored.takeFirst()).isZero();
        assertThat(restored.firstAwaited()).isEqualTo(8);
    }

    @Test
    void shouldNeitherWriteNorReadASessionThatDoesNotExist() {
        mark.await(SESSIONS, 5);
        assertThat(copy().isUsed()).isFalse();

        assertThatThrownBy(() -> copy(SESSIONS + 1)).hasMessageContaining("a session that awaits the safe mark");
    }

    private SafeMark copy() {
        return copy(SESSIONS);
    }

    private SafeMark copy(final int sessionsWritten) {
        final LongStream.Builder words = LongStream.builder();
        mark.write(sessionsWritten, words);
        final SafeMark copy = new SafeMark();
        copy.read(SESSIONS, words.build().iterator()::nextLong);
        return copy;
    }
}
