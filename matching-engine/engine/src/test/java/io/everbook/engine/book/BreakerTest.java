package io.everbook.engine.book;

import io.everbook.engine.table.Hasher;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** BRK-1 */
class BreakerTest {
    private static final InstrumentRules RULES = rules(500, Breaker.MAX_BUCKETS, 1_000, 0);

    private final Breaker breaker = new Breaker();

    private static InstrumentRules rules(
        final int band, final int buckets, final long bucketNs, final int maxElections) {
        return new InstrumentRules(
            InstrumentRules.NO_PRICE, 0, bucketNs, 0, 0, 0, 0, 0, band, buckets, 0, maxElections, 0, 0,
            Allocation.FIFO);
    }

    private static long hashOf(final Breaker breaker) {
        final Hasher hasher = new Hasher().begin(1);
        breaker.addTo(hasher);
        return hasher.value();
    }

    @Test
    void shouldBreakBeyondTheBandAndNotAtIt() {
        assertThat(Breaker.isBreach(RULES, 100, 100, 105)).isFalse();
        assertThat(Breaker.isBreach(RULES, 100, 100, 106)).isTrue();
        assertThat(Breaker.isBreach(RULES, 100, 100, 95)).isFalse();
        assertThat(Breaker.isBreach(RULES, 100, 100, 94)).isTrue();
    }

    @Test
    void shouldForgetWhatABucketHeldBefore() {
        breaker.traded(RULES, 500, 200);
        breaker.traded(RULES, 600, 50);
        assertThat(breaker.lowest(RULES, 700)).isEqualTo(50);
        assertThat(breaker.highest(RULES, 700)).isEqualTo(200);
        assertThat(List.of(breaker.value(0, 1), breaker.value(0, 2))).containsExactly(50L, 200L);
        final long later = 1_000L * Breaker.MAX_BUCKETS + 500;
        breaker.traded(RULES, later, 100);
        assertThat(breaker.lowest(RULES, later)).isEqualTo(100);
        assertThat(breaker.highest(RULES, later)).isEqualTo(100);
    }

    @Test
    void shouldBeAsNewOnceCleared() {
        final long before = hashOf(breaker);
        breaker.traded(RULES, 500, 200);
        assertThat(hashOf(breaker)).isNotEqualTo(before);
        breaker.clear();
        assertThat(hashOf(breaker)).isEqualTo(before);
    }

    @Test
    void shouldTakeRulesUpToTheirBounds() {
        assertThat(rules(10_000, Breaker.MAX_BUCKETS, 1, 10_000).isValid()).isTrue();
        assertThat(rules(0, 0, 0, 0).isValid()).isTrue();
        assertThat(rules(10_001, 1, 1, 0).isValid()).isFalse();
        assertThat(rules(1, Breaker.MAX_BUCKETS + 1, 1, 0).isValid()).isFalse();
        assertThat(rules(1, 1, 0, 0).isValid()).isFalse();
        assertThat(rules(1, 0, 1, 0).isValid()).isFalse();
        assertThat(rules(0, 0, 0, 10_001).isValid()).isFalse();
        assertThat(new Instrument.Filters(1, 1, 5, 5, 1, 1).isValid()).isTrue();
        assertThat(new Instrument.Filters(0, 1, 5, 5, 1, 1).isValid()).isFalse();
        assertThat(new Instrument.Filters(1, 0, 5, 5, 1, 1).isValid()).isFalse();
        assertThat(new Instrument.Filters(1, 1, 5, 5, 0, 1).isValid()).isFalse();
        assertThat(new Instrument.Filters(1, 1, 5, 4, 1, 1).isValid()).isFalse();
        assertThat(new Instrument.Filters(1, 1, 5, 5, 2, 1).isValid()).isFalse();
    }

    @Test
    void shouldForgetTheBoundsOfAnAuctionAtItsEnd() {
        final AuctionBounds bounds = new AuctionBounds();
        assertThat(bounds.isUsed()).isFalse();
        bounds.extended(RULES, 1);
        bounds.keep(5, InstrumentState.CLOSED);
        assertThat(bounds.isRunning()).isTrue();

        bounds.ended(RULES, 2);

        assertThat(bounds.isRunning()).isFalse();
        assertThat(bounds.keptNs()).isZero();
    }

    @Test
    void shouldNotCountAuctionsAsConsecutiveThatAreAFullLengthApart() {
        final AuctionBounds bounds = new AuctionBounds();
        for (int auction = 1; auction <= 3; auction++) {
            final long nowNs = auction * RULES.auctionLengthNs();
            bounds.started(nowNs);
            bounds.ended(RULES, nowNs);
            assertThat(bounds.mayStart(nowNs)).isTrue();
        }
    }
}
