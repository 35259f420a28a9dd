package io.everbook.testkit.bench.scale;

import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.TimeInForce;

import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;

/**
 * The cases of {@link ScaleCommand}. In some, one command causes work that grows with the size. In the others, a small
 * command is repeated next to a growing state that it does not touch.
 */
final class ScaleCases {
    private static final long PRICE = 1_000_000;
    private static final int LEVELS = 10_000;
    private static final int ICEBERG_QUANTITY = 1_000;
    private static final int FIRST_OTHER_FIRM = 10;
    private static final int OTHER_INSTRUMENT = 2;
    private static final int KEYS_PER_FIRM = 10;
    private static final int REPETITIONS = 50_000;
    private static final long REPETITIONS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private ScaleCases() {
    }

    static List<ScaleCase> all() {
        final Supplier<EngineConfig> spot = () -> ScaleExchange.limits().spotRisk().conclude();
        final Supplier<EngineConfig> positions = () -> ScaleExchange.limits().positionRisk().conclude();
        return List.of(
            new ScaleCase("icebergs", 60, "trade", spot, ScaleCases::icebergs),
            new ScaleCase("uncross", 65_000, "trade", spot, ScaleCases::uncross),
            new ScaleCase("sweep", 10_000, "trade", spot, ScaleCases::sweep),
            new ScaleCase("gapStops", 4_000, "stop", spot, ScaleCases::gapStops),
            new ScaleCase("roundStops", 10_000, "stop", spot, ScaleCases::roundStops),
            new ScaleCase("cascade", 10_000, "stop", spot, ScaleCases::cascade),
            new ScaleCase("trailing", 1_000, "trade", spot, (exchange, size) -> trailing(exchange, size, 0)),
            new ScaleCase("trailingRally", 1_000, "trade", spot, (exchange, size) -> trailing(exchange, size, 1)),
            new ScaleCase("exits", 2_000, "trade", positions, ScaleCases::exits),
            new ScaleCase("pegged", 200, "quote", spot, ScaleCases::pegged),
            new ScaleCase("openOrders", 10_000, "order", spot, ScaleCases::openOrders),
            new ScaleCase("idleSessions", 10_000, "order", spot, ScaleCases::idleSessions),
            new ScaleCase("farLevels", 10_000, "order", spot, ScaleCases::farLevels),
            new ScaleCase("hiddenOrders", 10_000, "order", spot, ScaleCases::hiddenOrders),
            new ScaleCase("hiddenLevels", 10_000, "order", spot, ScaleCases::hiddenLevels),
            new ScaleCase("finerTick", 100_000, "order", spot, ScaleCases::finerTick),
            new ScaleCase("trailingStart", 10_000, "stop", spot, ScaleCases::trailingStart),
            new ScaleCase("massCancel", 20_000, "order", spot, ScaleCases::massCancel),
            new ScaleCase("emptyMassCancel", 20_000, "command", spot, ScaleCases::emptyMassCancel),
            new ScaleCase("killSwitch", 20_000, "command", spot, ScaleCases::killSwitch),
            new ScaleCase("dayEnd", 20_000, "order", spot, ScaleCases::dayEnd),
            new ScaleCase("dayStops", 10_000, "order", spot, ScaleCases::dayStops),
            new ScaleCase("goodTill", 20_000, "order", spot, ScaleCases::goodTill),
            new ScaleCase("orders", 110_000, "order", spot, (exchange, size) -> () -> bids(exchange, size)),
            new ScaleCase("balances", 110_000, "balance", spot, ScaleCases::balances),
            new ScaleCase("keys", 2_000, "key", () -> spot.get().amongSites(), ScaleCases::keys),
            new ScaleCase("logoffs", 2_000, "session", spot, ScaleCases::logoffs),
            new ScaleCase("reopen", 2_000, "session", spot, ScaleCases::reopen));
    }

    private static LongSupplier icebergs(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.send(exchange.special(SELL, ICEBERG_QUANTITY).iceberg(1).limit(PRICE)));
        final long quantity = (long) size * ICEBERG_QUANTITY;
        return exactly(quantity, exchange::trades, () -> exchange.send(exchange.order(BUY, quantity).limit(PRICE)));
    }

    private static LongSupplier uncross(final ScaleExchange exchange, final int size) {
        exchange.state(InstrumentState.OPENING_AUCTION);
        times((size + 1) / 2, i -> {
            exchange.send(exchange.order(BUY, 1 + exchange.random(100)).limit(PRICE + exchange.random(1_000)));
            exchange.send(exchange.order(SELL, 1 + exchange.random(100)).limit(PRICE - exchange.random(1_000)));
        });
        return counted(exchange::trades, () -> exchange.state(InstrumentState.CONTINUOUS));
    }

    private static LongSupplier sweep(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.send(exchange.order(SELL, 1).limit(PRICE + exchange.random(LEVELS))));
        return exactly(size, exchange::trades, () -> exchange.send(exchange.order(BUY, size).market()));
    }

    private static LongSupplier gapStops(final ScaleExchange exchange, final int size) {
        exchange.trade(PRICE);
        times(size, i -> exchange.send(exchange.special(SELL, 1).stop(below(exchange))));
        exchange.state(InstrumentState.OPENING_AUCTION);
        exchange.send(exchange.order(BUY, 10L * size).limit(PRICE - 2 * LEVELS));
        exchange.send(exchange.order(SELL, 1).limit(PRICE - 2 * LEVELS));
        return counted(exchange::triggeredStops, () -> exchange.state(InstrumentState.CONTINUOUS));
    }

    /** One trade reaches all stops, so all count as work, although the cap lets only 1,000 of them trigger. */
    private static LongSupplier roundStops(final ScaleExchange exchange, final int size) {
        exchange.trade(PRICE);
        exchange.send(exchange.order(BUY, 10L * size).limit(PRICE - LEVELS));
        times(size, i -> exchange.send(exchange.special(SELL, 1).stop(PRICE - LEVELS)));
        return () -> {
            exchange.send(exchange.order(SELL, 1).market());
            // The cap starts an auction.
            if (exchange.triggeredStops() < size) {
                exchange.state(InstrumentState.CONTINUOUS);
            }
            return exchange.triggeredStops() == 0 ? 0 : size;
        };
    }

    private static LongSupplier cascade(final ScaleExchange exchange, final int size) {
        final long top = PRICE + size;
        exchange.operate(exchange.rules(ScaleExchange.INSTRUMENT).maxElections(10_000));
        exchange.trade(top + 1);
        times(size + 1, i -> exchange.send(exchange.order(BUY, 1).limit(top - i)));
        times(size, i -> exchange.send(exchange.special(SELL, 1).stop(top - i)));
        return counted(exchange::triggeredStops, () -> exchange.send(exchange.order(SELL, 1).market()));
    }

    private static LongSupplier trailing(final ScaleExchange exchange, final int size, final long rise) {
        exchange.trade(PRICE);
        times(size, i -> exchange.send(exchange.special(SELL, 1).trailing(500 + (int) exchange.random(500))));
        return repeated(i -> exchange.trade(PRICE + rise * i));
    }

    private static LongSupplier exits(final ScaleExchange exchange, final int size) {
        times(size, i -> {
            final int account = exchange.newAccount();
            exchange.send(exchange.order(SELL, 2).limit(100));
            exchange.send(exchange.order(BUY, 2).account(account).limit(100));
            exchange.send(exchange.special(SELL, 2).account(account).limit(200).reduceOnly());
            exchange.send(exchange.order(BUY, 1).account(account).limit(90));
        });
        return exactly(size, exchange::trades, () -> exchange.send(exchange.order(SELL, size).market()));
    }

    private static LongSupplier pegged(final ScaleExchange exchange, final int size) {
        times(size, i -> {
            final int instrument = OTHER_INSTRUMENT + i;
            exchange.list(instrument);
            exchange.send(exchange.order(BUY, 1).instrument(instrument).limit(100));
            exchange.send(exchange.special(BUY, 1).instrument(instrument).pegged(PegPrice.PRIMARY, 0).following());
        });
        final MassQuote quote = new MassQuote().account(1).quote(ScaleExchange.INSTRUMENT, 50, 1, PRICE, 1);
        return repeated(i -> exchange.send(quote.quoteId(1L + i)));
    }

    private static LongSupplier openOrders(final ScaleExchange exchange, final int size) {
        bids(exchange, size);
        return limitedOrders(exchange);
    }

    private static LongSupplier idleSessions(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.defineFirm(FIRST_OTHER_FIRM + i));
        return limitedOrders(exchange);
    }

    private static LongSupplier limitedOrders(final ScaleExchange exchange) {
        exchange.list(OTHER_INSTRUMENT);
        exchange.operate(exchange.rules(OTHER_INSTRUMENT).maxOpenOrders(200));
        return repeated(i -> {
            exchange.send(exchange.order(BUY, 1).instrument(OTHER_INSTRUMENT).limit(5));
            exchange.cancelLast(OTHER_INSTRUMENT);
        });
    }

    private static LongSupplier farLevels(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.send(exchange.order(SELL, 1).limit(2 * PRICE + exchange.random(1L << 40))));
        return repeated(i -> {
            exchange.send(exchange.order(SELL, 1).limit(PRICE));
            exchange.cancelLast(ScaleExchange.INSTRUMENT);
        });
    }

    private static LongSupplier hiddenOrders(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.send(exchange.special(BUY, 1).limit(PRICE).hidden()));
        return passingBids(exchange, PRICE);
    }

    private static LongSupplier hiddenLevels(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.send(exchange.special(BUY, 1).limit(PRICE + i).hidden()));
        exchange.send(exchange.order(BUY, 1).limit(PRICE - 2));
        exchange.send(exchange.special(BUY, 1).pegged(PegPrice.PRIMARY, 0).following());
        return passingBids(exchange, PRICE - 1);
    }

    private static LongSupplier finerTick(final ScaleExchange exchange, final int size) {
        exchange.operate(new DefineInstrument().instrument(OTHER_INSTRUMENT).tickSize(2).lotSize(1));
        exchange.operate(exchange.rules(OTHER_INSTRUMENT));
        times(size, i -> exchange.send(exchange.order(SELL, 1).instrument(OTHER_INSTRUMENT).limit(PRICE + 2L * i)));
        exchange.operate(new ChangeInstrument().instrument(OTHER_INSTRUMENT).tickSize(1).lotSize(1));
        return repeated(i -> {
            exchange.send(exchange.order(SELL, 1).instrument(OTHER_INSTRUMENT).limit(PRICE + 1));
            exchange.cancelLast(OTHER_INSTRUMENT);
        });
    }

    private static LongSupplier passingBids(final ScaleExchange exchange, final long price) {
        return repeated(i -> {
            exchange.send(exchange.order(BUY, 1).limit(price));
            exchange.cancelLast(ScaleExchange.INSTRUMENT);
        });
    }

    private static LongSupplier trailingStart(final ScaleExchange exchange, final int size) {
        exchange.trade(PRICE);
        times(size, i -> exchange.send(exchange.special(SELL, 1).trailing(500 + (int) exchange.random(500))
            .followFrom(PRICE + 1 + exchange.random(LEVELS))));
        return () -> {
            exchange.trade(PRICE + LEVELS);
            return size;
        };
    }

    private static LongSupplier massCancel(final ScaleExchange exchange, final int size) {
        bids(exchange, size);
        return exactly(size, exchange::closedOrders, () -> {
            for (int i = 0; i < size && exchange.closedOrders() < size; i++) {
                exchange.send(new MassCancel());
            }
        });
    }

    private static LongSupplier emptyMassCancel(final ScaleExchange exchange, final int size) {
        bids(exchange, size);
        final MassCancel cancel = new MassCancel().account(exchange.newAccount());
        return repeated(i -> exchange.send(cancel));
    }

    private static LongSupplier killSwitch(final ScaleExchange exchange, final int size) {
        bids(exchange, size);
        final ChangeAccount change = new ChangeAccount().account(exchange.newAccount());
        return repeated(i -> exchange.operate(change.enabled(i % 2 != 0)));
    }

    private static LongSupplier dayEnd(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.send(exchange.order(BUY, 1).limit(below(exchange)).timeInForce(TimeInForce.DAY)));
        return exactly(size, exchange::closedOrders, () -> exchange.state(InstrumentState.CLOSED));
    }

    private static LongSupplier dayStops(final ScaleExchange exchange, final int size) {
        exchange.trade(PRICE);
        times(size, i -> exchange.send(exchange.special(SELL, 1).stop(below(exchange)).timeInForce(TimeInForce.DAY)));
        return exactly(size, exchange::closedOrders, () -> exchange.state(InstrumentState.CLOSED));
    }

    private static LongSupplier goodTill(final ScaleExchange exchange, final int size) {
        times(size, i -> exchange.send(exchange.special(BUY, 1).limit(below(exchange)).goodTill(exchange.nowNs() + 1)));
        return exactly(size, exchange::closedOrders, () -> exchange.advance(2));
    }

    private static LongSupplier balances(final ScaleExchange exchange, final int size) {
        return () -> 2 * times((size + 1) / 2, i -> {
            final int account = exchange.newAccount();
            exchange.deposit(account, ScaleExchange.BASE_ASSET);
            exchange.deposit(account, ScaleExchange.QUOTE_ASSET);
        });
    }

    private static LongSupplier keys(final ScaleExchange exchange, final int size) {
        times(size / KEYS_PER_FIRM + 1, i -> exchange.defineFirm(FIRST_OTHER_FIRM + i));
        final String prefix = "ed25519:" + "1".repeat(56);
        return () -> times(size, i -> exchange.operate(new DefineKey().participant(FIRST_OTHER_FIRM + i / KEYS_PER_FIRM)
            .name("key" + i).proof(prefix + HexFormat.of().toHexDigits(i))));
    }

    private static List<TradingSession> logons(final ScaleExchange exchange, final int count) {
        times(count, i -> exchange.defineFirm(FIRST_OTHER_FIRM + i));
        return IntStream.range(0, count).mapToObj(i -> exchange.logon(FIRST_OTHER_FIRM + i)).toList();
    }

    private static LongSupplier logoffs(final ScaleExchange exchange, final int size) {
        final List<TradingSession> sessions = logons(exchange, size);
        return () -> times(size, i -> sessions.get(i).close());
    }

    private static LongSupplier reopen(final ScaleExchange exchange, final int size) {
        logons(exchange, size);
        exchange.exchange().snapshot().join();
        exchange.close();
        return () -> {
            exchange.open();
            return size;
        };
    }

    private static long bids(final ScaleExchange exchange, final int count) {
        return times(count, i -> exchange.send(exchange.order(BUY, 1).limit(below(exchange))));
    }

    private static long below(final ScaleExchange exchange) {
        return PRICE - 1 - exchange.random(LEVELS);
    }

    private static long times(final int count, final IntConsumer step) {
        IntStream.range(0, count).forEach(step);
        return count;
    }

    /** The timeout keeps a step that scans the state from running for minutes. */
    private static LongSupplier repeated(final IntConsumer step) {
        return () -> {
            final long startNs = System.nanoTime();
            int done = 0;
            do {
                step.accept(done++);
            } while (done < REPETITIONS && System.nanoTime() - startNs < REPETITIONS_TIMEOUT_NS);
            return done;
        };
    }

    private static LongSupplier counted(final LongSupplier counter, final Runnable work) {
        return () -> {
            final long before = counter.getAsLong();
            work.run();
            return counter.getAsLong() - before;
        };
    }

    private static LongSupplier exactly(final long expected, final LongSupplier counter, final Runnable work) {
        return () -> {
            final long units = counted(counter, work).getAsLong();
            if (units != expected) {
                throw new EverbookException("the case did " + units + " units of work, expected " + expected);
            }
            return units;
        };
    }
}
