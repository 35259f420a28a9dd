package io.everbook.jmh.engine;

import io.everbook.testkit.replay.FlowReport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.random.RandomGenerator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every racer gives the same answers, on new flows every time.
 */
class EngineKindTest {
    private static final long SEED = RandomGenerator.getDefault().nextLong();
    private static final Flow WIDE = WideFlow.make(50_000, SEED);
    private static final Flow RESTING = RestingFlow.make(500, 20_000, SEED);
    private static final Flow MANY_BOOKS = RestingFlow.make(500, 5, 7, 20_000, SEED);
    private static final String WIDE_HASH = rehearse(EngineKind.PARITY, WIDE).sha256();
    private static final String RESTING_HASH = rehearse(EngineKind.PARITY, RESTING).sha256();
    private static final String MANY_BOOKS_HASH = rehearse(EngineKind.PARITY, MANY_BOOKS).sha256();

    @ParameterizedTest
    @EnumSource
    void shouldAnswerAsTheOthersDo(final EngineKind racer) {
        System.out.println("seed " + SEED);

        final FlowReport wide = rehearse(racer, WIDE);
        assertThat(wide.count()).isGreaterThan(WIDE.size());
        assertThat(wide.sha256()).isEqualTo(WIDE_HASH);
        assertThat(rehearse(racer, RESTING).sha256()).isEqualTo(RESTING_HASH);
        assertThat(rehearse(racer, MANY_BOOKS).sha256()).isEqualTo(MANY_BOOKS_HASH);
    }

    private static FlowReport rehearse(final EngineKind racer, final Flow flow) {
        return racer.enter(flow).rehearse();
    }
}
