package io.everbook.perpetuals.search;

import static io.everbook.perpetuals.search.HonestTraders.SPOT;

import io.everbook.api.NewSpecialOrder;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.perpetuals.UnitStatus;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import java.util.List;
import java.util.function.Supplier;

/** Plays a group's moves among honest traders, and adds the moves that use up what all accounts share. */
final class HarmfulGroup {
    /** Small enough to fill quickly, and large enough for the default share. */
    private static final int MAX_ORDERS = 200_000;
    private static final int CROWD = 3_000;
    private static final int ICEBERG_PARTS = 100;

    private final EngineFixture exchange;
    private final Group group;
    private final HonestTraders honest;
    private long heldDamage;

    /**
     * What a play has done to others.
     *
     * @param refusals the honest orders that found no room in the table.
     * @param refusedPegs the honest pegs that found no room.
     * @param delayMs the longest time for which the market maker got BUSY.
     * @param excessDelayMs the most by which that has exceeded the manual's bound.
     * @param work the events for each command of the play.
     * @param heldDamage the deficit at the reported prices that the group has added while an index was held back.
     * @param money the group's gain and the fund's payments.
     */
    record Harm(
        long refusals, long refusedPegs, long delayMs, long excessDelayMs, long work, long heldDamage,
        Group.Outcome money) {
    }

    HarmfulGroup(final int logicVersion) {
        exchange = new EngineFixture(new Perpetuals(), logicVersion, MAX_ORDERS);
        group = new Group(exchange, ProfitSearchTest.defaults().build());
        honest = new HonestTraders(exchange, group);
    }

    Search.Play<Harm> play(final List<Move> moves) {
        for (final Move move : moves) {
            honest.pass(100);
            make(move);
        }
        honest.pass(500);
        return new Search.Play<>(moves, new Harm(honest.refusals, honest.refusedPegs, honest.longestDelayMs,
            honest.excessDelayMs, honest.events / honest.commands, heldDamage, group.finish()), group.log);
    }

    private void make(final Move move) {
        final int account = move.account();
        final int instrument = move.reduces() ? move.instrument() : SPOT;
        switch (move.kind()) {
            case DUST -> flood(move, instrument, 1, () -> exchange.order(account, instrument, 1, 1));
            case ICEBERGS -> flood(move, instrument, ICEBERG_PARTS,
                () -> exchange.order(account, instrument, ICEBERG_PARTS, 1).iceberg(1));
            case PEGS -> flood(move, instrument, 1, () -> honest.peg(account, instrument, -900));
            case STOPS -> flood(move, instrument, 1, () -> exchange.order(account, instrument, -1, 1).stopLimit(1, 1));
            case EXPIRIES -> flood(move, instrument, 1,
                () -> exchange.order(account, instrument, 1, 1).goodTill((exchange.timeMs() + 200) * 1_000_000));
            case SWEEP -> {
                group.log.add(account + " sells into all bids of " + instrument);
                honest.enter(exchange.order(account, instrument, instrument == SPOT ? -500_000 : -10, 1)
                    .timeInForce(TimeInForce.IOC), 0);
            }
            case CROWD -> {
                group.log.add("a crowd with stop-losses buys " + move.instrument());
                honest.gather(move.instrument(), CROWD);
            }
            case GAP -> {
                group.log.add("the index of " + move.instrument() + " moves by " + move.offset() + " bps");
                group.bounds.get(move.instrument()).moveSources(move.offset());
            }
            case WAIT -> honest.pass(Math.min(move.waitMs(), 1_000));
            default -> trade(move);
        }
    }

    /** Repeats an order some thousand times, or until it is rejected. */
    private void flood(final Move move, final int instrument, final int parts, final Supplier<NewSpecialOrder> order) {
        final int most = move.share() == 1_000 ? MAX_ORDERS : 2 * Math.abs(move.share());
        int count = 0;
        while (count < most && EngineFixture.reason(honest.enter(order.get(), parts)) == Reason.NONE) {
            count++;
        }
        group.log.add(move.account() + " enters " + count + " " + move.kind() + " in " + instrument);
    }

    /** Due work can change a deficit too, so it is done before a move is measured. */
    private void trade(final Move move) {
        final boolean isHeld = Group.INSTRUMENTS.stream().anyMatch(id -> !group.view().market(id).priced());
        if (isHeld) {
            group.observe(exchange.advanceMs(0));
        }
        final long before = deficitAtReportedPrices();
        group.make(move);
        heldDamage += isHeld ? Math.max(0, deficitAtReportedPrices() - before) : 0;
    }

    private long deficitAtReportedPrices() {
        long deficit = 0;
        for (final UnitStatus unit : group.units()) {
            long equity = unit.equity();
            for (final PositionStatus position : group.view().positions(unit.account())) {
                final MarketStatus market = group.view().market(position.instrument());
                final boolean isBacked = unit.instrument() == (position.mode() == MarginMode.CROSS
                    ? 0 : position.instrument());
                final long move = group.bounds.get(position.instrument()).sourcePrice() - market.index();
                equity += isBacked && !market.priced() ? position.size() * Group.LOT_VALUE * move : 0;
            }
            deficit += Math.max(0, -equity);
        }
        return deficit;
    }
}
