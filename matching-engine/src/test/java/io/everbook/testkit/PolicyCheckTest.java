package io.everbook.testkit;

import io.everbook.api.AdjustBalance;
import io.everbook.api.FeePolicy;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PolicyCheckTest {
    private static final String NOT_DETERMINISTIC = "not deterministic";
    private static final String LOST_STATE = "does not survive the snapshot";

    /** Its reserve depends on the traded volume, which it leaves out of snapshots. */
    private static class Forgetful implements RiskPolicy {
        long volume;

        @Override
        public Reason judge(final RiskOrder order) {
            return Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return order.quoteAsset();
        }

        @Override
        public long reserve(final RiskOrder order) {
            return volume;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            volume += quantity;
        }
    }

    private static class WriteOnly extends Forgetful {
        @Override
        public void write(final LongConsumer out) {
            out.accept(volume);
        }
    }

    private static class Sound extends WriteOnly {
        @Override
        public void read(final LongSupplier in) {
            volume = in.getAsLong();
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPassSoundPoliciesOfEveryKindInASitesConfiguration() {
        final EngineConfig config = risk(Sound::new).laterRisk("NEXT", balances -> new Sound())
            .laterFees("HALF", (rate, notional) -> notional * rate / 2_000_000)
            .allocation("BY_TIME", (quantity, lot, least, shown, count, shares) -> Arrays.fill(shares, 0))
            .conclude().amongSites();

        assertThat(new PolicyCheck(config).commands(2_000).run()).isGreaterThan(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NONE", "SPOT", "POSITION"})
    @Tag(Suite.MEDIUM)
    void shouldPassTheBuiltInPolicies(final String risk) {
        assertThat(check(EngineConfig.builder().namedPolicy("risk", risk)).run()).isPositive();
    }

    static Stream<Arguments> faults() {
        final AtomicLong calls = new AtomicLong();
        final RiskPolicy shared = new Sound();
        return Stream.of(
            Arguments.of("no write", risk(Forgetful::new), LOST_STATE),
            Arguments.of("no read", risk(WriteOnly::new), LOST_STATE),
            Arguments.of("later without write", risk(Sound::new).laterRisk("NEXT", any -> new Forgetful()), LOST_STATE),
            Arguments.of("one object for all engines", risk(() -> shared), NOT_DETERMINISTIC),
            Arguments.of("clock", fees((rate, notional) -> System.nanoTime() % 997), NOT_DETERMINISTIC),
            Arguments.of("counter", fees((rate, notional) -> notional / (1 + calls.incrementAndGet() / 1_000)),
                NOT_DETERMINISTIC),
            Arguments.of("thread", fees((rate, notional) -> notional / Thread.currentThread().getName().length()),
                NOT_DETERMINISTIC),
            Arguments.of("random shares", EngineConfig.builder().allocation("OWN",
                (quantity, lot, least, shown, count, shares) -> {
                    Arrays.fill(shares, 0);
                    shares[ThreadLocalRandom.current().nextInt(count)] = 1;
                }), NOT_DETERMINISTIC),
            Arguments.of("overflow", fees((rate, notional) -> Math.multiplyExact(notional, Long.MAX_VALUE)),
                "ArithmeticException"),
            Arguments.of("refuses all", risk(() -> new Sound() {
                @Override
                public Reason judge(final RiskOrder order) {
                    return Reason.RISK_REFUSED;
                }
            }), "nothing traded"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void shouldNameTheFault(final String name, final EngineConfig.Builder engine, final String expected) {
        assertThatThrownBy(check(engine)::run).isInstanceOf(AssertionError.class)
            .hasMessageStartingWith("seed 7, sequence ").hasMessageContaining(expected);
    }

    @Test
    void shouldReportASetupCommandThatIsRejected() {
        final PolicyCheck check = check(risk(Sound::new)).setup(new AdjustBalance().account(99).asset(1).deposit(1));

        assertThatThrownBy(check::run).hasMessageContaining("AdjustBalance was rejected: UNKNOWN_ACCOUNT");
    }

    private static PolicyCheck check(final EngineConfig.Builder engine) {
        return new PolicyCheck(engine.conclude()).seed(7).commands(1_000);
    }

    private static EngineConfig.Builder risk(final Supplier<RiskPolicy> policy) {
        return EngineConfig.builder().risk("OWN", balances -> policy.get());
    }

    private static EngineConfig.Builder fees(final FeePolicy policy) {
        return EngineConfig.builder().spotRisk().fees("OWN", policy);
    }
}
