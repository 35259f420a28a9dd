package io.everbook.engine.rules;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.DefineAccount;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the engine, which is restored from snapshots, with the reference on a dense flow of tied orders. */
class TiedFlowTest {
    private static final int COMMANDS = 3_000;
    /** About one flow in twenty misses a path, so further flows follow until all paths have been reached. */
    private static final int MAX_FLOWS = 10;
    private static final List<String> PATHS = List.of("POSITION_CLOSED", "whole\\d+ REPLACED",
        "whole\\d+ now .*; triggered", "loss\\d+ now \\d+@market$", "by \\d+; (loss|profit)\\d+ CONTINGENCY",
        "^s.*whole\\d+ now \\d+@market$", "uncross.*whole\\d+ now \\d+@market$");

    @Test
    @Rule({"TPS-2", "TPS-4", "TPS-5", "TPS-6"})
    void shouldEqualTheReference() {
        final long first = Suite.seed();
        final List<String> missing = new ArrayList<>(PATHS);
        for (long seed = first; !missing.isEmpty() && seed < first + MAX_FLOWS; seed++) {
            final List<String> lines = compare(seed);
            missing.removeIf(path -> lines.stream().anyMatch(line -> line.matches("(?i).*" + path + ".*")));
        }

        assertThat(missing).as("paths that were not reached from seed %d", first).isEmpty();
    }

    private static List<String> compare(final long seed) {
        final List<String> expected = new Flow(Exchange::ofReference, seed).play();
        final List<String> actual = new Flow(Exchange::ofRestoredEngine, seed).play();
        for (int i = 0; i < COMMANDS; i++) {
            assertThat(actual.get(i)).as("command %d of seed %d", i, seed).isEqualTo(expected.get(i));
        }
        return actual;
    }

    private static final class Flow extends Venue {
        private final Function<Limits, Exchange> engine;
        private final Random random;

        Flow(final Function<Limits, Exchange> engine, final long seed) {
            this.engine = engine;
            random = new Random(seed);
        }

        @Override
        Exchange exchange(final Limits limits) {
            return engine.apply(limits);
        }

        List<String> play() {
            openVenue(Limits.ORDINARY.withPositions());
            exchange.upgradeTo(8);
            operator(new ChangeInstrumentRules().assets(0, 2).bands(0, 400));
            operator(new DefineAccount().account(ME + 1).participant(ME / 10));
            final List<String> lines = new ArrayList<>();
            for (int i = 0; i < COMMANDS; i++) {
                lines.add(i % 40 == 30 ? move(InstrumentState.OPENING_AUCTION)
                    : i % 40 == 39 ? move(InstrumentState.CONTINUOUS) : next(i));
            }
            return lines;
        }

        private String next(final int i) {
            final int session = random.nextInt(3) == 0 ? OTHER : ME;
            final int account = session == OTHER ? OTHER : ME + random.nextInt(2);
            final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            final NewSpecialOrder order = new NewSpecialOrder().account(account).side(side).quantity(quantity());
            final int dice = random.nextInt(20);
            if (dice == 0) {
                return operator(new BustTrade().bust(1 + random.nextInt(i / 2 + 1)));
            }
            if (dice < 3) {
                return bracket(i, session, account, side);
            }
            final String name = (dice < 8 ? "whole" : "s") + i;
            switch (dice) {
                case 3, 4 -> order.stop(price()).wholePosition();
                case 5 -> order.marketIfTouched(price()).wholePosition();
                case 6 -> order.trailing(200).wholePosition();
                case 7 -> order.stopLimit(price(), price()).wholePosition();
                case 8 -> order.limitIfTouched(price(), price()).tiedToPosition();
                case 9, 10, 11, 12 -> order.market();
                default -> order.limit(price());
            }
            return told(session, order.clientOrderId(name), name);
        }

        private String bracket(final int i, final int session, final int account, final Side side) {
            final Side exit = side == Side.BUY ? Side.SELL : Side.BUY;
            return told(session, new NewOrderList().account(account).bracket(
                new OrderLeg().clientOrderId("entry" + i).side(side).limit(price()).quantity(2 * quantity()),
                new OrderLeg().clientOrderId("profit" + i).side(exit).marketIfTouched(side == Side.BUY ? 104 : 96),
                new OrderLeg().clientOrderId("loss" + i).side(exit).stop(side == Side.BUY ? 96 : 104)),
                "entry" + i, "profit" + i, "loss" + i);
        }

        private long price() {
            return 95 + random.nextInt(11);
        }

        private long quantity() {
            return 1 + random.nextInt(9);
        }
    }
}
