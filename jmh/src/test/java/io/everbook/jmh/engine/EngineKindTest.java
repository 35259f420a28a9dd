package io.everbook.jmh.engine;

import io.everbook.testing.Suite;
import io.everbook.testkit.replay.FlowReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    @Tag(Suite.MEDIUM)
    void shouldAnswerAsTheOthersDo(final EngineKind racer) {
        System.out.println("seed " + SEED);

        final FlowReport wide = rehearse(racer, WIDE);
        assertThat(wide.count()).isGreaterThan(WIDE.size());
        assertThat(wide.sha256()).isEqualTo(WIDE_HASH);
        assertThat(rehearse(racer, RESTING).sha256()).isEqualTo(RESTING_HASH);
        assertThat(rehearse(racer, MANY_BOOKS).sha256()).isEqualTo(MANY_BOOKS_HASH);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void shouldAgreeOnTheCancelOfAPartlyOrFullyFilledOrder(final int filled, @TempDir final Path data)
        throws IOException {
        final Flow flow = Flow.read(Files.writeString(data.resolve("flow.csv"),
            "type,order_id,side,price,qty,ioc\nN,1,S,10,5,0\nN,2,B,10," + filled + ",1\nC,1,B,0,0,0\n"));

        assertThat(rehearse(EngineKind.PARITY, flow).sha256()).isEqualTo(rehearse(EngineKind.CORE, flow).sha256());
    }

    private static FlowReport rehearse(final EngineKind racer, final Flow flow) {
        return racer.enter(flow).dryRun();
    }
}
