package io.everbook.feed;

import io.everbook.api.BustTrade;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetFees;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.OrderFlow;
import io.everbook.embedded.Retention;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalCycle;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.OrderExecutedDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * An embedded exchange under orders of every kind, with accounts, fees and busts, hour by hour of its clock: all a
 * function of the seed. Its sessions log on once and stay, and its journal loses its beginning where retention says so.
 */
final class MarketHours implements AutoCloseable {
    static final int FIRM = 2;
    static final int ACCOUNT = 500;

    private static final int SESSIONS = 3;
    private static final int COMMANDS_AN_HOUR = 400;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final TradingSession[] sessions = new TradingSession[SESSIONS];
    private final SpecialMarket market;
    private final Random random;
    private final Path directory;
    private final EmbeddedExchange exchange;
    private final TradingSession operator;
    private long timeNs = 1_700_000_000_000_000_000L;
    private int tradedInstrument;
    private long lastTrade;

    MarketHours(final Path directory, final Retention retention, final long seed) {
        this.directory = directory;
        market = new SpecialMarket(seed);
        random = new Random(seed);
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).cycle(JournalCycle.HOURLY)
            .engine(EngineConfig.builder().maxOrders(1 << 16).conclude()).blockSize(1 << 22).retention(retention)
            .clock(() -> timeNs).conclude());
        operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() {
        });
        OrderFlow.definitions().forEach(operator::submit);
        operator.submit(new DefineAccount().account(ACCOUNT).participant(FIRM));
        operator.submit(new DefineAccount().account(ACCOUNT + 1).participant(FIRM + 1));
        SpecialMarket.rules().forEach(rules -> operator.submit(rules.assets(3, 4)));
        operator.submit(new SetFees().rates(100, 40_000));
        for (int i = 0; i < SESSIONS; i++) {
            sessions[i] = exchange.logon(OrderFlow.FIRST_SESSION + i, new Trades());
        }
    }

    void run(final int hours) {
        for (int i = 0; i < hours * COMMANDS_AN_HOUR; i++) {
            timeNs += HOUR_NS / COMMANDS_AN_HOUR;
            if (i % 40 == 0) {
                operator.submit(market.operate());
            } else if (i % 37 == 0 && lastTrade > 0) {
                bust();
            } else {
                final Command<?> command = market.next();
                sessions[market.session() - OrderFlow.FIRST_SESSION].submit(forAnAccount(command));
            }
        }
    }

    private void bust() {
        final BustTrade command = new BustTrade().instrument(tradedInstrument);
        operator.submit(random.nextBoolean() ? command.bust(lastTrade) : command.correct(lastTrade, 1_000));
    }

    private Command<?> forAnAccount(final Command<?> command) {
        final int account = random.nextBoolean() ? 0 : market.session() == 13 ? ACCOUNT + 1 : ACCOUNT;
        if (command instanceof NewOrder order) {
            return order.account(account);
        }
        return command instanceof NewSpecialOrder order ? order.account(account) : command;
    }

    /** No trade from before it is busted after it: nothing may tell any more whose account its orders were of. */
    void snapshot() {
        lastTrade = 0;
        exchange.snapshot().join();
    }

    long sequence() {
        return exchange.sequence();
    }

    JournalReader reader() {
        return JournalReader.open(directory.resolve("journal"));
    }

    Path snapshots() {
        return directory.resolve("snapshots");
    }

    /** The messages of a drop copy of the firm from an execution id on. */
    List<UnsafeBuffer> reports(final long from, final Path knownSnapshots, final int account) {
        final List<UnsafeBuffer> reports = new ArrayList<>();
        try (JournalReader reader = reader()) {
            final DropCopyPublisher publisher =
                new DropCopyPublisher(reader, knownSnapshots, (buffer, offset, length) -> {
                    final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
                    copy.putBytes(0, buffer, offset, length);
                    reports.add(copy);
                });
            publisher.begin(from, FIRM, 0, account);
            publisher.poll(Integer.MAX_VALUE);
        }
        return reports;
    }

    /** The execution id that a record begins with. */
    long executionAt(final long sequence) {
        try (JournalReader reader = reader()) {
            reader.seek(sequence);
            return reader.next().firstExecutionId();
        }
    }

    @Override
    public void close() {
        exchange.close();
    }

    private final class Trades implements EventListener {
        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            tradedInstrument = event.instrument();
            lastTrade = event.tradeId();
        }
    }
}
