package io.everbook.perpetuals.search;

import static io.everbook.perpetuals.fixture.EngineFixture.OPERATOR;
import static io.everbook.perpetuals.fixture.EngineFixture.TRADER;
import static io.everbook.perpetuals.fixture.EngineFixture.USD;
import static io.everbook.perpetuals.search.Group.DOLLAR;

import io.everbook.api.AdjustBalance;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The exchange around a group, at the pace of sites that are 70 ms apart: a feed, a market maker that quotes every
 * 100 ms, and crowds of customers with stop-losses. It records how often they are refused, and for how long.
 */
final class HonestTraders {
    static final int SPOT = 3;

    private static final int MAKER = 10;
    private static final long STEP_MS = 10;
    private static final long ROUND_TRIP_MS = 70;
    private static final long PRICE_MS = 50;
    private static final long QUOTE_MS = 100;
    private static final long SPOT_PRICE = 1_000;
    private static final long QUOTED_LOTS = 50;
    /** The manual's bound: a round trip for so many orders and iceberg parts, and this many more (WRK-4). */
    private static final long PARTS_PER_ROUND_TRIP = 600;
    private static final long SPARE_ROUND_TRIPS = 4;

    long refusals;
    long refusedPegs;
    long longestDelayMs;
    long excessDelayMs;
    long commands;
    long events;

    private final EngineFixture exchange;
    private final Group group;
    private final Map<Integer, List<Long>> quotes = new HashMap<>();
    private final Map<Integer, Long> busySinceMs = new HashMap<>();
    private long parts;
    private long pegs;
    private long lastTickMs;
    private int customers;

    HonestTraders(final EngineFixture exchange, final Group group) {
        this.exchange = exchange;
        this.group = group;
        exchange.instrument(SPOT, 1, 1, 1, 10 * SPOT_PRICE);
        exchange.accept(OPERATOR, new ChangeInstrumentRules().instrument(SPOT).assets(SPOT, USD));
        exchange.account(MAKER, 100_000_000 * DOLLAR);
        for (final int account : new int[] {1, 2, 3, MAKER}) {
            exchange.accept(OPERATOR, new AdjustBalance().account(account).asset(SPOT).deposit(1_000_000));
        }
    }

    /** Sends an order that adds some parts to a book. */
    List<Event> enter(final NewSpecialOrder order, final long itsParts) {
        final List<Event> result = send(TRADER, order);
        parts += EngineFixture.reason(result) == Reason.NONE ? itsParts : 0;
        return result;
    }

    private List<Event> send(final int session, final Command<?> command) {
        commands++;
        return observe(exchange.send(session, command));
    }

    private List<Event> observe(final List<Event> record) {
        events += exchange.eventCount();
        group.observe(record);
        return record;
    }

    /** Customers buy one lot each, and protect it with a stop-loss 0.5 % below the mark. */
    void gather(final int instrument, final int count) {
        final long mark = group.view().market(instrument).mark();
        if (customers > 0 || EngineFixture.reason(enter(exchange.order(MAKER, instrument, -count, mark), 1))
            != Reason.NONE) {
            return;
        }
        for (int account = 100; customers < count; account++, customers++) {
            exchange.account(account, 100 * DOLLAR);
            enter(exchange.order(account, instrument, 1, mark).timeInForce(TimeInForce.IOC), 0);
            refusals += isRefusal(enter(new NewSpecialOrder().instrument(instrument).account(account)
                .clientOrderId(1, account).side(Side.SELL).stop(mark * 995 / 1_000).triggerOn(StopTrigger.MARK)
                .wholePosition().timeInForce(TimeInForce.GTC), 1)) ? 1 : 0;
        }
    }

    private static boolean isRefusal(final List<Event> record) {
        return EngineFixture.reason(record) == Reason.TOO_MANY
            || EngineFixture.reason(record) == Reason.TOO_MANY_OPEN_ORDERS;
    }

    /** Lets time pass, and then for up to five seconds more while the market maker cannot quote. */
    void pass(final long durationMs) {
        final long endMs = exchange.timeMs() + durationMs;
        while (exchange.timeMs() < endMs + (busySinceMs.isEmpty() ? 0 : 5_000)) {
            exchange.skipNs((STEP_MS - exchange.timeMs() % STEP_MS) * 1_000_000);
            if (exchange.timeMs() % PRICE_MS == 0) {
                report();
            }
            if (exchange.timeMs() % QUOTE_MS == 2 * STEP_MS) {
                IntStream.rangeClosed(1, SPOT).forEach(this::quote);
            }
            if (exchange.engine().nextDueNs() <= exchange.timeMs() * 1_000_000
                && exchange.timeMs() >= lastTickMs + ROUND_TRIP_MS) {
                lastTickMs = exchange.timeMs();
                observe(exchange.tick());
            }
        }
    }

    /** Real prices never stand still, so these move by a unit. */
    private void report() {
        send(EngineFixture.FEED, PerpetualCommands.setPrices(0, Group.INSTRUMENTS.stream().map(id -> new PriceEntry(id,
            group.bounds.get(id).sourcePrice() + exchange.timeMs() / PRICE_MS % 3, 0, exchange.timeMs() * 1_000_000))
            .toArray(PriceEntry[]::new)));
    }

    /** Enters a bid, an offer and a peg, and then cancels the earlier ones. */
    private void quote(final int instrument) {
        final long middle = (instrument == SPOT ? SPOT_PRICE : group.bounds.get(instrument).sourcePrice())
            + exchange.timeMs() / QUOTE_MS % 2;
        final List<Long> entered = new ArrayList<>();
        final NewSpecialOrder peg = peg(MAKER, instrument, -1);
        for (final NewSpecialOrder order : List.of(exchange.order(MAKER, instrument, QUOTED_LOTS, middle * 998 / 1_000),
            exchange.order(MAKER, instrument, -QUOTED_LOTS, middle * 1_002 / 1_000), peg)) {
            final List<Event> record = enter(order, 0);
            if (waits(instrument, EngineFixture.reason(record) == Reason.BUSY)) {
                quotes.computeIfAbsent(instrument, key -> new ArrayList<>()).addAll(entered);
                return;
            }
            refusals += isRefusal(record) && order != peg ? 1 : 0;
            refusedPegs += isRefusal(record) && order == peg ? 1 : 0;
            record.stream().filter(event -> event instanceof Event.Accepted accepted && accepted.account() == MAKER
                && accepted.tag() == 0).forEach(event -> entered.add(((Event.Accepted) event).orderId()));
        }
        quotes.getOrDefault(instrument, List.of())
            .forEach(orderId -> send(TRADER, new CancelOrder().instrument(instrument).orderId(orderId)));
        quotes.put(instrument, entered);
    }

    NewSpecialOrder peg(final int account, final int instrument, final long offset) {
        return new NewSpecialOrder().instrument(instrument).account(account).clientOrderId(2, ++pegs)
            .side(Side.BUY).quantity(1).pegged(PegPrice.PRIMARY, offset).following().timeInForce(TimeInForce.GTC);
    }

    private boolean waits(final int instrument, final boolean isBusy) {
        if (!isBusy) {
            busySinceMs.remove(instrument);
            return false;
        }
        final long delayMs = exchange.timeMs() - busySinceMs.computeIfAbsent(instrument, key -> exchange.timeMs());
        longestDelayMs = Math.max(longestDelayMs, delayMs);
        excessDelayMs = Math.max(
            excessDelayMs, delayMs - ROUND_TRIP_MS * (SPARE_ROUND_TRIPS + parts / PARTS_PER_ROUND_TRIP));
        return true;
    }
}
