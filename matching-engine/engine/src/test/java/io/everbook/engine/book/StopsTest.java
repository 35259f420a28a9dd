package io.everbook.engine.book;

import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class StopsTest {
    private final Orders orders = new Orders(100, OrderId.MAX_GENERATION);
    private final Stops stops = new Stops(orders.slab(), orders.specials());
    private final List<Integer> elected = new ArrayList<>();

    private int sell(final OrderType type, final long stopPrice, final int basisPoints) {
        final int order = parked(Side.SELL, type, stopPrice, basisPoints);
        stops.add(order);
        return order;
    }

    private int waiting(final Side side, final long entry) {
        final int order = parked(side, OrderType.TRAILING_STOP, SpecialTerms.NONE, 100);
        orders.specials().set(order, SpecialTerms.ENTRY, entry);
        orders.specials().set(order, SpecialTerms.EXTREME, 1_000);
        orders.specials().flag(order, SpecialTerms.WAITS);
        stops.add(order);
        return order;
    }

    private int parked(final Side side, final OrderType type, final long stopPrice, final int basisPoints) {
        final int order = orders.slab().allocate();
        orders.slab().traits(order, side.value(), 0, 0);
        orders.specials().attach(order);
        orders.specials().set(order, SpecialTerms.TYPE, type.value());
        orders.specials().set(order, SpecialTerms.STOP_PRICE, stopPrice);
        orders.specials().set(order, SpecialTerms.TRAILING, basisPoints);
        return order;
    }

    private boolean isElectedAt(final long price) {
        elected.clear();
        while (stops.startTrail(price)) {
            assertThat(stops.isEmpty()).isFalse();
        }
        stops.follow(price);
        for (int order = take(price); order != OrderSlab.NONE; order = take(price)) {
            elected.add(order);
        }
        return !elected.isEmpty();
    }

    private int take(final long price) {
        final int fixed = stops.takeFixed(price);
        return fixed == OrderSlab.NONE ? stops.takeTrailing(price, false) : fixed;
    }

    @Test
    void shouldBeEmptyOnceAllAreElectedOrTakenOut() {
        final int stop = sell(OrderType.STOP, 100, 0);
        final int other = sell(OrderType.STOP, 90, 0);
        assertThat(stops.isEmpty()).isFalse();
        assertThat(isElectedAt(95)).isTrue();
        assertThat(elected).containsExactly(stop);
        stops.remove(stop);
        assertThat(stops.isEmpty()).isFalse();
        stops.remove(other);
        assertThat(stops.isEmpty()).isTrue();
    }

    @Test
    void shouldTurnAtExactlyTheDistance() {
        sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 100);
        assertThat(isElectedAt(1_000)).isFalse();
        assertThat(isElectedAt(991)).isFalse();
        assertThat(isElectedAt(990)).isTrue();
    }

    @Test
    void shouldMultiplyPricesThatFillTheirWord() {
        final long extreme = 1L << 62;
        sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 2_500);
        assertThat(isElectedAt(extreme)).isFalse();
        assertThat(isElectedAt(extreme - extreme / 4 + 1)).isFalse();
        assertThat(isElectedAt(extreme - extreme / 4)).isTrue();
        sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 10_000);
        assertThat(isElectedAt(extreme)).isFalse();
        assertThat(isElectedAt(-extreme - 5)).isTrue();
    }

    @Test
    void shouldHoldAnyNumberThatTrail() {
        for (int i = 0; i < 40; i++) {
            sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 100);
        }
        assertThat(isElectedAt(1_000)).isFalse();
        assertThat(isElectedAt(900)).isTrue();
        assertThat(elected).hasSize(40);
        assertThat(stops.isEmpty()).isTrue();
    }

    @Test
    void shouldStopMovingTheExtremeOfARemovedStop() {
        sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 100);
        final int removed = sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 200);
        isElectedAt(1_000);
        stops.remove(removed);
        isElectedAt(2_000);

        assertThat(orders.specials().get(removed, SpecialTerms.EXTREME)).isEqualTo(1_000);
    }

    @Test
    void shouldFindANegativeExtremeBelowTheRootUnderTheOldRule() {
        sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 100);
        stops.startTrail(1_000);
        final int negative = sell(OrderType.TRAILING_STOP, SpecialTerms.NONE, 200);
        stops.startTrail(-5);

        assertThat(take(1_000)).isEqualTo(negative);
    }

    @ParameterizedTest
    @CsvSource({"SELL, 990, true", "SELL, 991, false", "BUY, 1010, true", "BUY, 1009, false"})
    void shouldEndTheWaitOfATrailingStopByItsDistance(final Side side, final long price, final boolean fires) {
        final int order = waiting(side, 1);

        assertThat(stops.endWait(order, price)).isEqualTo(fires);
        assertThat(stops.isEmpty()).isEqualTo(fires);
    }

    @ParameterizedTest
    @EnumSource(names = {"BUY", "SELL"})
    void shouldGiveTheOldestWaitingStopOfEitherSideItsTurn(final Side side) {
        final int oldest = waiting(side, 1);
        assertThat(stops.oldestWaiting(true, true)).isEqualTo(oldest);

        waiting(side == Side.BUY ? Side.SELL : Side.BUY, 2);
        assertThat(stops.oldestWaiting(true, true)).isEqualTo(oldest);
    }

    @Test
    void shouldRetryWaitingStopsAtANewMarkButNotAtANewIndex() {
        assertThat(stops.dependOn(SpecialTerms.ON_MARK)).isFalse();

        waiting(Side.SELL, 1);

        assertThat(stops.dependOn(SpecialTerms.ON_MARK)).isTrue();
        assertThat(stops.dependOn(SpecialTerms.ON_INDEX)).isFalse();
    }
}
