package io.everbook.engine.book;

import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the stops with a list that is scanned at every trade, and with a copy that is often rebuilt. */
class StopsModelTest {
    private static final long NONE = SpecialTerms.NONE;
    private static final int SLOTS = 300;
    private static final List<OrderType> TYPES = List.of(
        OrderType.STOP, OrderType.MARKET_IF_TOUCHED, OrderType.TRAILING_STOP, OrderType.TRAILING_STOP_LIMIT);

    private final long seed = Suite.seed();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final TreeMap<Integer, Stop> model = new TreeMap<>();
    private final Indexed original = new Indexed();
    private Indexed rebuilt = new Indexed();

    @ParameterizedTest
    @CsvSource({
        "100000, 300, true", "100000, 300, false", "0, 5, true", "0, 5, false", "-100000, 300, true",
        "9223372036854775000, 30000000000000000, true", "0, 4000000000000000000, true",
        "0, 4000000000000000000, false"})
    void shouldElectWhatAScanElectsInAnOrderThatSurvivesRebuilding(
        final long start, final long stride, final boolean bySize) {
        long price = start;
        int elected = 0;
        for (int step = 0; step < Suite.size(1_500, 30_000); step++) {
            for (int i = 0; i < 4; i++) {
                change(random.nextInt(SLOTS), near(price, 2 * stride));
            }
            price = near(price, stride);
            elected += trade(price, bySize);
        }
        assertThat(elected).as("seed %d", seed).isGreaterThan(500);
    }

    private long near(final long price, final long stride) {
        final BigInteger sum = BigInteger.valueOf(price).add(BigInteger.valueOf(random.nextLong(-stride, stride + 1)));
        return sum.abs().bitLength() < Long.SIZE ? sum.longValue() : sum.signum() * Long.MAX_VALUE;
    }

    /** Adds a stop, removes it, or removes it and adds it again. */
    private void change(final int order, final long stopPrice) {
        final Stop known = model.get(order);
        original.stops.remove(order);
        rebuilt.stops.remove(order);
        if (known == null) {
            model.put(order, new Stop(stopPrice));
            original.add(order);
            rebuilt.add(order);
        } else if (random.nextBoolean()) {
            model.remove(order);
        } else {
            original.stops.add(order);
            rebuilt.stops.add(order);
        }
    }

    private int trade(final long price, final boolean bySize) {
        while (original.stops.startTrail(price)) {
            assertThat(rebuilt.stops.startTrail(price)).as("seed %d", seed).isTrue();
            assertThat(rebuilt.extremes()).as("seed %d", seed).isEqualTo(original.extremes());
        }
        model.values().forEach(stop -> stop.follow(price));
        final List<Integer> expected =
            model.keySet().stream().filter(order -> model.get(order).isElected(price, bySize)).toList();
        final List<Integer> taken = new ArrayList<>();
        for (int order = take(price, bySize); order != OrderSlab.NONE; order = take(price, bySize)) {
            taken.add(order);
            assertThat(original.extreme(order)).as("seed %d", seed).isEqualTo(model.remove(order).extreme);
        }
        assertThat(taken).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(original.extremes()).as("seed %d", seed)
            .isEqualTo(model.values().stream().map(stop -> stop.extreme).toList());
        return taken.size();
    }

    private int take(final long price, final boolean bySize) {
        if (random.nextInt(50) == 0) {
            rebuilt = new Indexed();
            model.descendingKeySet().forEach(rebuilt::add);
        }
        final int order = original.take(price, bySize);
        assertThat(rebuilt.take(price, bySize)).as("seed %d", seed).isEqualTo(order);
        return order;
    }

    private final class Stop {
        private final int type = TYPES.get(random.nextInt(TYPES.size())).value();
        private final boolean sells = random.nextBoolean();
        private final int side = (sells ? Side.SELL : Side.BUY).value();
        private final boolean stopsLoss = random.nextBoolean();
        private final int points = random.nextInt(4) == 0 ? random.nextInt(1, 10_000) : 25 * random.nextInt(1, 9);
        private final long stopPrice;
        private long extreme = NONE;

        private Stop(final long price) {
            stopPrice = Stops.isTrailing(type) && random.nextBoolean() ? NONE : price;
        }

        private void follow(final long price) {
            if (extreme != NONE) {
                extreme = sells ? Math.max(extreme, price) : Math.min(extreme, price);
            } else if (Stops.isTrailing(type)
                && (stopPrice == NONE || (sells == stopsLoss ? price <= stopPrice : price >= stopPrice))) {
                extreme = price;
            }
        }

        private boolean isElected(final long price, final boolean bySize) {
            if (!Stops.isTrailing(type)) {
                return Stops.fires(type, side, stopPrice, price);
            }
            final BigInteger from = BigInteger.valueOf(extreme);
            final BigInteger moved = from.subtract(BigInteger.valueOf(price)).abs().multiply(BigInteger.TEN.pow(4));
            final BigInteger needed = (bySize ? from.abs() : from).multiply(BigInteger.valueOf(points));
            return extreme != NONE && !(bySize && price == extreme) && moved.compareTo(needed) >= 0;
        }
    }

    private final class Indexed {
        private final OrderSlab slab = new OrderSlab(SLOTS, OrderId.MAX_GENERATION);
        private final SpecialTerms specials = new SpecialTerms(slab);
        private final Stops stops = new Stops(slab, specials);

        private Indexed() {
            slab.restoreUsed(SLOTS);
        }

        private void add(final int order) {
            final Stop stop = model.get(order);
            if (slab.isLive(order)) {
                specials.detach(order);
            }
            slab.occupy(order, OrderId.of(0, order, 1));
            slab.traits(order, stop.side, 0, 0);
            specials.attach(order);
            specials.set(order, SpecialTerms.TYPE, stop.type);
            specials.set(order, SpecialTerms.STOP_PRICE, stop.stopPrice);
            specials.set(order, SpecialTerms.TRAILING, stop.points);
            specials.set(order, SpecialTerms.EXTREME, stop.extreme);
            specials.flag(order, stop.stopsLoss ? SpecialTerms.STOPS_LOSS : 0);
            stops.add(order);
        }

        private int take(final long price, final boolean bySize) {
            stops.follow(price);
            final int fixed = stops.takeFixed(price);
            return fixed == OrderSlab.NONE ? stops.takeTrailing(price, bySize) : fixed;
        }

        private long extreme(final int order) {
            return specials.get(order, SpecialTerms.EXTREME);
        }

        private List<Long> extremes() {
            return model.keySet().stream().map(this::extreme).toList();
        }
    }
}
