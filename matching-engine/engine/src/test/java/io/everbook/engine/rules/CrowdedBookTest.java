package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.NewSpecialOrder;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The fast engine, restored again and again, against the reference where two traders crowd a few prices with orders
 * that move, shrink and elect each other. The campaign's wide markets seldom bring them together.
 */
class CrowdedBookTest {
    private static final int STEPS = 80;
    private static final int NAMES = 30;
    private static final List<PegPrice> PEGS = List.of(PegPrice.PRIMARY, PegPrice.MARKET, PegPrice.MID);
    private static final List<InstrumentState> STATES = List.of(InstrumentState.CONTINUOUS, InstrumentState.CONTINUOUS,
        InstrumentState.CONTINUOUS, InstrumentState.POST_ONLY, InstrumentState.OPENING_AUCTION);

    @Test
    void shouldEqualTheReference() {
        for (int seed = 0; seed < Integer.getInteger("everbook.seeds", 30); seed++) {
            final List<Long> steps = new ArrayList<>(new SplittableRandom(seed).longs(STEPS).boxed().toList());
            if (differ(steps)) {
                shrink(steps);
                assertThat(play(Exchange::ofRestoredEngine, steps)).as("seed %d, steps %s", seed, steps)
                    .isEqualTo(play(Exchange::ofReference, steps));
            }
        }
    }

    private static void shrink(final List<Long> steps) {
        for (int at = Boolean.getBoolean("everbook.unshrunk") ? -1 : steps.size() - 1; at >= 0; at--) {
            final long step = steps.remove(at);
            if (!differ(steps)) {
                steps.add(at, step);
            }
        }
    }

    private static boolean differ(final List<Long> steps) {
        return !play(Exchange::ofRestoredEngine, steps).equals(play(Exchange::ofReference, steps));
    }

    private static String play(final Function<Limits, Exchange> engine, final List<Long> steps) {
        final Venue venue = new Venue() {
            @Override
            Exchange exchange(final Limits limits) {
                return engine.apply(limits);
            }
        };
        venue.openVenue(Limits.ORDINARY.withPositions());
        venue.operator(new ChangeInstrumentRules().assets(0, 2));
        return steps.stream().flatMap(step -> step(venue, new SplittableRandom(step)).stream())
            .collect(Collectors.joining("\n"));
    }

    private static List<String> step(final Venue venue, final SplittableRandom random) {
        final int kind = random.nextInt(20);
        final String name = "o" + random.nextInt(NAMES);
        final Command<?> command = switch (kind) {
            case 0 -> new ChangeInstrumentState().state(STATES.get(random.nextInt(STATES.size())));
            case 1, 2 -> new CancelOrder().clientOrderId(name);
            case 3 -> new AmendOrder().clientOrderId(name).quantity(1 + random.nextInt(9));
            default -> order(random).clientOrderId(name);
        };
        command.instrument(Exchange.INSTRUMENT);
        return venue.send(kind == 0 ? Exchange.OPERATOR : random.nextBoolean() ? Venue.ME : Venue.OTHER, command);
    }

    private static NewSpecialOrder order(final SplittableRandom random) {
        final int forward = random.nextBoolean() ? 1 : -1;
        final NewSpecialOrder order = Venue.bid(1 + random.nextInt(9)).side(forward > 0 ? Side.BUY : Side.SELL);
        switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> order.pegged(PEGS.get(random.nextInt(PEGS.size())), forward * random.nextInt(-2, 4))
                .following();
            case 4 -> order.stop(100 + forward * random.nextInt(6));
            default -> order.limit(100 + forward * random.nextInt(-8, 2));
        }
        return switch (random.nextInt(10)) {
            case 0, 1 -> order.reduceOnly();
            case 2 -> order.postOnly();
            default -> order;
        };
    }
}
