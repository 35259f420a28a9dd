package io.everbook.engine.book;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

import static org.assertj.core.api.Assertions.assertThat;

class LevelsTest {
    private static final long TICK = 10;

    private final Orders orders = new Orders(10_000, OrderId.MAX_GENERATION);
    private final Instrument instrument = new Instruments(1, orders).add(1,
        new Instrument.Filters(TICK, 1, 1, Long.MAX_VALUE, 1, Long.MAX_VALUE), InstrumentState.CONTINUOUS);
    private final BookSide offers = instrument.book().side(Side.SELL.value());

    private int offer(final long price) {
        return offer(price, 0);
    }

    private int offer(final long price, final long flags) {
        final OrderSlab slab = orders.slab();
        final int order = slab.allocate();
        slab.terms(order, price, 1, 1);
        slab.traits(order, Side.SELL.value(), TimeInForce.GTC.value(), flags);
        instrument.book().rest(order);
        return order;
    }

    private void withdraw(final int order) {
        instrument.book().remove(order);
        orders.slab().free(order);
    }

    private List<Long> prices() {
        final List<Long> prices = new ArrayList<>();
        for (int level = offers.best(); level != BookSide.NONE; level = offers.worseThan(level)) {
            prices.add(offers.price(level));
        }
        return prices;
    }

    @Test
    void shouldKeepThePricesInOrderWhereverTheyGo() {
        final SplittableRandom random = new SplittableRandom(3);
        comeAndGo(i -> i + 1_000 * random.nextInt(1, 4) + random.nextInt(500));
    }

    @Test
    void shouldKeepThePricesInOrderHoweverFarApart() {
        final SplittableRandom random = new SplittableRandom(4);
        final long most = Long.MAX_VALUE / TICK;
        comeAndGo(i -> {
            final long near = random.nextInt(300);
            return switch (random.nextInt(5)) {
                case 0 -> near - most;
                case 1 -> most - near;
                case 2 -> near - 150;
                case 3 -> near << random.nextInt(50);
                default -> i + near;
            };
        });
    }

    private void comeAndGo(final IntToLongFunction ticks) {
        final TreeMap<Long, Integer> expected = new TreeMap<>();
        for (int i = 0; i < 20_000; i++) {
            final long price = TICK * ticks.applyAsLong(i);
            final Integer order = expected.remove(price);
            if (order == null) {
                expected.put(price, offer(price));
            } else {
                withdraw(order);
            }
            while (expected.size() > 700) {
                withdraw(expected.pollFirstEntry().getValue());
            }
            assertThat(offers.depth()).isEqualTo(expected.size());
            if (!expected.isEmpty()) {
                assertThat(offers.bestPrice()).isEqualTo(expected.firstKey());
            }
        }
        assertThat(prices()).containsExactlyElementsOf(expected.keySet());
        assertThat(offers.count(offers.best())).isEqualTo(1);
        expected.keySet().forEach(this::offer);
        assertThat(offers.depth()).as("levels are found again").isEqualTo(expected.size());
    }

    @Test
    void shouldFindEveryLevelOnceTheBestIsFarAway() {
        for (int pass = 0; pass < 2; pass++) {
            for (int i = 0; i <= 48; i++) {
                offer(TICK * (10_000 + i));
            }
            for (int i = 0; i < 10; i++) {
                offer(TICK * (5_000 - i));
            }
            offer(TICK * 5_020);
            offer(TICK * 5_010);
            assertThat(prices()).hasSize(61).isSorted();
        }
        assertThat(offers.depth()).isEqualTo(61);
    }

    @Test
    void shouldKeepThePricesInOrderWhereTheBestComesAndGoes() {
        for (int best = 50_000; best > 0; best -= 10_000) {
            for (int i = 0; i < 200; i++) {
                withdraw(offer(TICK * best));
            }
            offer(TICK * (best + 20));
            for (int i = 0; i < 10; i++) {
                offer(TICK * (best + i));
            }
            assertThat(prices()).hasSize(offers.depth()).isSorted();
        }
    }

    @Test
    void shouldNotTakeTheWorstOfAllPricesForANeighbourOfTheBest() {
        offer(-Long.MAX_VALUE);
        offer(Long.MAX_VALUE);
        offer(1 - Long.MAX_VALUE);
        assertThat(prices()).containsExactly(-Long.MAX_VALUE, 1 - Long.MAX_VALUE, Long.MAX_VALUE);
    }

    @Test
    void shouldTakePricesOfAFinerTick() {
        offer(100);
        offer(110);
        offer(105);
        offer(105);
        offer(102);
        offer(110);
        assertThat(prices()).containsExactly(100L, 102L, 105L, 110L);
        assertThat(offers.depth()).isEqualTo(4);
        assertThat(offers.count(offers.worst())).isEqualTo(2);
    }

    @Test
    void shouldUseTheSlotsOfLevelsAgain() {
        for (int i = 1; i < 2_000; i++) {
            final int one = offer(TICK * i);
            final int other = offer(TICK * (i + 1));
            assertThat(Math.max(offers.best(), offers.worst())).isLessThan(2);
            withdraw(one);
            withdraw(other);
        }
    }

    @Test
    void shouldTellThatTheChainHasChanged() {
        final int order = offer(100);
        final int before = offers.changes();
        offer(110);
        withdraw(order);
        assertThat(offers.changes()).isNotEqualTo(before);
    }

    @Test
    void shouldFreeAHiddenLevelAndStillSkipTheHiddenOneBeforeIt() {
        offer(100, OrderSlab.HIDDEN);
        final int last = offer(110, OrderSlab.HIDDEN);
        final int level = offers.worst();
        offer(120);
        withdraw(last);
        offer(130);

        assertThat(offers.worst()).isEqualTo(level);
        assertThat(offers.price(offers.bestShown())).isEqualTo(120);
    }

    @Test
    void shouldWalkThroughALevelAndEndAfterTheMarketOrders() {
        final OrderSlab slab = orders.slab();
        final int first = offer(100);
        final int second = offer(100);
        final int market = slab.allocate();
        slab.terms(market, InstrumentRules.NO_PRICE, 1, 1);
        slab.traits(market, Side.BUY.value(), TimeInForce.GTC.value(), OrderSlab.MARKET);
        instrument.book().rest(market);

        assertThat(AuctionPairs.after(instrument.book(), slab, first)).isEqualTo(second);
        assertThat(BookWalk.after(instrument.book(), slab, second)).isEqualTo(market);
        assertThat(BookWalk.after(instrument.book(), slab, market)).isEqualTo(OrderSlab.NONE);
    }
}
