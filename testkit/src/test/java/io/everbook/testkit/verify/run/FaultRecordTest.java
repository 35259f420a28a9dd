package io.everbook.testkit.verify.run;

import io.everbook.testkit.verify.fault.FaultKind;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class FaultRecordTest {
    @Test
    void shouldAnswerForTheSilenceOfOthersWhileItTookTheQuorum() {
        final FaultRecord killed = strike(FaultKind.KILL_TWO);
        final FaultRecord delayed = strike(FaultKind.DELAY);
        delayed.over(System.nanoTime());
        killed.over(System.nanoTime());
        final FaultRecord later = strike(FaultKind.DELAY);
        later.over(System.nanoTime());

        assertThat(killed.silences(delayed)).isTrue();
        assertThat(killed.silences(later)).isFalse();
        assertThat(delayed.silences(killed)).isFalse();
    }

    private static FaultRecord strike(final FaultKind kind) {
        return new FaultRecord(kind, "one", 0, false, new LogWindow(Map.of(), Map::of));
    }
}
