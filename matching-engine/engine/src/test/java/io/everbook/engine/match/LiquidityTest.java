package io.everbook.engine.match;

import io.everbook.engine.match.Liquidity.Own;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What an order of owner 1 finds, where offers of its own stand among the others'.
 */
class LiquidityTest {
    private static final int OWNER = 1;
    private static final int OTHER = 2;

    private final TestBook book = new TestBook();
    private final Liquidity liquidity = new Liquidity(book.orders, order -> book.slab.session(order));

    @Test
    void shouldCountAllUpToTheLimit() {
        offers();
        assertThat(most(Own.COUNT, 102)).isEqualTo(5 + 7 + 11 + 13 + 17 + 19);
        assertThat(most(Own.DECREMENT, 101)).isEqualTo(5 + 7 + 11 + 13);
        assertThat(most(Own.COUNT, 99)).isZero();
    }

    @Test
    void shouldPassOverItsOwn() {
        offers();
        assertThat(most(Own.SKIP, 102)).isEqualTo(5 + 11 + 13 + 17);
        assertThat(most(Own.SKIP, 100)).isEqualTo(5);
    }

    @Test
    void shouldEndAtTheFirstOfItsOwn() {
        offers();
        assertThat(most(Own.END, 102)).isEqualTo(5);
        final TestBook other = new TestBook();
        other.offer(OTHER, 100, 3);
        other.offer(OTHER, 101, 4);
        other.offer(OWNER, 101, 6);
        other.offer(OTHER, 102, 8);
        assertThat(most(new Liquidity(other.orders, order -> other.slab.session(order)), other, Own.END, 102))
            .isEqualTo(3 + 4);
    }

    @Test
    void shouldEndAtItsOwnThatIsHidden() {
        book.offer(OTHER, 100, 3);
        book.offer(OTHER, 100, 4, true);
        book.offer(OWNER, 100, 5, true);
        book.offer(OTHER, 100, 6, true);
        book.offer(OTHER, 101, 7);
        assertThat(most(Own.END, 101)).isEqualTo(3 + 4);
        assertThat(most(Own.SKIP, 101)).isEqualTo(3 + 4 + 6 + 7);
    }

    @Test
    void shouldHaveOnlyWhatWouldTradeJudged() {
        offers();
        final List<Long> judged = new ArrayList<>();
        final Liquidity asking = new Liquidity(book.orders, new Owners() {
            @Override
            public long ownerOf(final int order) {
                return OTHER;
            }

            @Override
            public boolean mayTrade(final int maker, final long quantity) {
                return judged.add(quantity);
            }
        });
        assertThat(begin(asking, book, Own.COUNT, 102).riskChecked(14).holds(14)).isTrue();
        assertThat(judged).containsExactly(5L, 7L, 2L);
        assertThat(begin(Own.COUNT, 102).riskChecked(14).holds(14)).as("where nobody objects").isTrue();
    }

    @Test
    void shouldTellTheLargestSumThatFits() {
        book.offer(OTHER, 100, Long.MAX_VALUE);
        book.offer(OTHER, 100, Long.MAX_VALUE);
        assertThat(begin(Own.SKIP, 100).next()).isTrue();
        assertThat(liquidity.quantity()).isEqualTo(Long.MAX_VALUE);
        assertThat(liquidity.price()).isEqualTo(100);
        assertThat(liquidity.next()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, 9, true, 11", "true, 65534, true, 65536", "true, 65535, false, 65537",
        "true, 65540, false, 65537", "false, 65540, true, 65542"})
    void shouldPayForEachReadAndStopAtTheLimitOfALimitedRecord(
        final boolean isLimited, final long wanted, final boolean holds, final long reads) {
        IntStream.range(0, 65_550).forEach(i -> book.offer(OTHER, 100, 1));
        final Budget budget = new Budget(1);
        budget.limit(isLimited);
        budget.renew(0);
        final Liquidity paying = new Liquidity(book.orders, book.slab::session, budget);

        assertThat(begin(paying, book, Own.SKIP, 100).holds(wanted)).isEqualTo(holds);
        assertThat(budget.size() - budget.left()).isEqualTo(reads);
    }

    @Test
    void shouldReadALevelAsFarAsTheRiskCheckNeedsIt() {
        IntStream.range(0, 10).forEach(i -> book.offer(OTHER, 100, 1));

        assertThat(begin(Own.COUNT, 100).riskChecked(5).next(1)).isTrue();
        assertThat(liquidity.quantity()).isEqualTo(5);
    }

    @Test
    void shouldStillSaturateALevelThatFallsToExactly63Bits() {
        book.offer(OTHER, 100, Long.MAX_VALUE);
        book.offer(OTHER, 100, 1);
        book.instrument.book().remove(book.offer(OTHER, 100, 5));

        assertThat(begin(Own.COUNT, 100).holds(Long.MAX_VALUE)).isTrue();
    }

    private void offers() {
        book.offer(OTHER, 100, 5);
        book.offer(OWNER, 100, 7);
        book.offer(OTHER, 101, 11);
        book.offer(OTHER, 101, 13);
        book.offer(OTHER, 102, 17);
        book.offer(OWNER, 102, 19);
    }

    private Liquidity begin(final Own own, final long limit) {
        return begin(liquidity, book, own, limit);
    }

    private static Liquidity begin(final Liquidity of, final TestBook in, final Own own, final long limit) {
        final int side = Side.BUY.value();
        return of.begin(in.instrument, side, in.instrument.book().opposite(side).key(limit), OWNER, own, 0);
    }

    private long most(final Own own, final long limit) {
        return most(liquidity, book, own, limit);
    }

    /** The largest quantity that it holds, and no more. */
    private static long most(final Liquidity of, final TestBook in, final Own own, final long limit) {
        long most = 0;
        while (begin(of, in, own, limit).holds(most + 1)) {
            most++;
        }
        return most;
    }
}
