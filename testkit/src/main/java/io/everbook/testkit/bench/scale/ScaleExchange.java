package io.everbook.testkit.bench.scale;

import io.everbook.api.AdjustBalance;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetFees;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * An embedded exchange on a simulated clock for {@link ScaleCommand}. One session trades for all accounts, as a retail
 * venue's does. Every command must be accepted, and its work is finished before the next command is sent.
 */
final class ScaleExchange implements AutoCloseable {
    static final int FIRM = 2;
    static final int INSTRUMENT = 1;
    static final int QUOTE_ASSET = 1;
    static final int BASE_ASSET = 2;

    private static final int ACCOUNTS = 1_000;

    private final RecordTimer timer = new RecordTimer();
    private final Counter counter = new Counter();
    private final SplittableRandom random = new SplittableRandom(1);
    private final NewOrder order = new NewOrder();
    private final NewSpecialOrder special = new NewSpecialOrder();
    private final CancelOrder cancel = new CancelOrder();
    private final EmbeddedConfig config;
    private EmbeddedExchange exchange;
    private TradingSession operator;
    private TradingSession trader;
    private Reason rejection = Reason.NONE;
    private long nowNs = 1_800_000_000_000_000_000L;
    private long lastOrder;
    private long trades;
    private long closedOrders;
    private long triggeredStops;
    private int accounts;

    ScaleExchange(final Path directory, final EngineConfig engine) {
        config = EmbeddedConfig.builder().directory(directory).engine(engine).clock(() -> nowNs).stopPoints(timer)
            .messages(text -> {
                throw new EverbookException(text);
            }).conclude();
        open();
    }

    /** Limits that no case reaches, and the newest rules. */
    static EngineConfig.Builder limits() {
        return EngineConfig.builder().maxOrders(EngineConfig.ORDERS_LIMIT).maxAccounts(1 << 20).maxSessions(1 << 20)
            .maxConnections(1 << 20).maxParticipants(1 << 20).maxInstruments(1 << 16)
            .logicVersion(MatchingEngine.LOGIC_VERSION);
    }

    void open() {
        exchange = EmbeddedExchange.open(config);
    }

    /** Defines the trading session and the fees in a new exchange, and starts timing records. */
    void begin() {
        operator = logon(1);
        defineFirm(FIRM);
        trader = logon(FIRM);
        operate(new SetFees().rates(1_000, 1_000));
        timer.start();
    }

    /** Lists the first instrument and funds the accounts that {@link #anyAccount} picks. */
    void openMarket() {
        list(INSTRUMENT);
        while (accounts < ACCOUNTS) {
            final int account = newAccount();
            deposit(account, BASE_ASSET);
            deposit(account, QUOTE_ASSET);
        }
    }

    TradingSession logon(final int session) {
        return exchange.logon(session, counter);
    }

    /** Defines a participant and a session, both with this id. */
    void defineFirm(final int id) {
        operate(new DefineParticipant().participant(id));
        operate(new DefineSession().newSession(id).participant(id));
    }

    void list(final int instrument) {
        operate(new DefineInstrument().instrument(instrument).tickSize(1).lotSize(1));
        operate(rules(instrument));
        operate(new SetOrderLimits().instrument(instrument).maxIcebergParts(SetOrderLimits.NO_LIMIT)
            .maxParkedOrders(SetOrderLimits.NO_LIMIT));
    }

    ChangeInstrumentRules rules(final int instrument) {
        return new ChangeInstrumentRules().instrument(instrument).assets(BASE_ASSET, QUOTE_ASSET);
    }

    int newAccount() {
        operate(new DefineAccount().account(++accounts).participant(FIRM));
        return accounts;
    }

    void deposit(final int account, final int asset) {
        operate(new AdjustBalance().account(account).asset(asset).deposit(account <= ACCOUNTS ? 1L << 50 : 1L << 30));
    }

    void state(final InstrumentState state) {
        operate(new ChangeInstrumentState().instrument(INSTRUMENT).state(state));
    }

    int anyAccount() {
        return 1 + random.nextInt(ACCOUNTS);
    }

    long random(final long bound) {
        return random.nextLong(bound);
    }

    NewOrder order(final Side side, final long quantity) {
        return order.instrument(INSTRUMENT).account(anyAccount()).clientOrderId(0, ++lastOrder).side(side)
            .timeInForce(TimeInForce.GTC)
            .quantity(quantity);
    }

    NewSpecialOrder special(final Side side, final long quantity) {
        return special.reset().instrument(INSTRUMENT).account(anyAccount()).clientOrderId(0, ++lastOrder).side(side)
            .quantity(quantity);
    }

    void cancelLast(final int instrument) {
        send(cancel.instrument(instrument).clientOrderId(0, lastOrder));
    }

    void trade(final long price) {
        send(order(Side.SELL, 1).limit(price));
        send(order(Side.BUY, 1).limit(price));
    }

    void send(final Command<?> command) {
        submit(trader, command);
    }

    void operate(final Command<?> command) {
        submit(operator, command);
    }

    private void submit(final TradingSession session, final Command<?> command) {
        final long number = session.submit(command);
        if (number < 0 || rejection != Reason.NONE) {
            throw new EverbookException(command.getClass().getSimpleName()
                + (number < 0 ? " was not taken: submit returned " + number : " was rejected: " + rejection));
        }
        advance(0);
    }

    /** Moves the clock and does all the work that is due. */
    void advance(final long byNs) {
        nowNs += byNs;
        int work;
        do {
            work = exchange.poll();
        } while (work > 0);
    }

    long nowNs() {
        return nowNs;
    }

    long trades() {
        return trades;
    }

    long closedOrders() {
        return closedOrders;
    }

    long triggeredStops() {
        return triggeredStops;
    }

    RecordTimer timer() {
        return timer;
    }

    EmbeddedExchange exchange() {
        return exchange;
    }

    int largestRecordBytes() {
        final RecordView record = new RecordView();
        int largest = 0;
        try (JournalReader reader = JournalReader.open(config.directory().resolve("journal"))) {
            while (reader.next(record)) {
                largest = Math.max(largest, record.length());
            }
        }
        return largest;
    }

    @Override
    public void close() {
        timer.stop();
        exchange.close();
    }

    private final class Counter implements ExchangeListener {
        @Override
        public void onCommandRejected(final CommandRejectedDecoder event) {
            rejection = event.reason();
        }

        @Override
        public void onCommandRefused(final CommandRefusedDecoder event) {
            rejection = event.reason();
        }

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            trades += event.side() == Side.BUY ? 1 : 0;
        }

        @Override
        public void onOrderCancelled(final OrderCancelledDecoder event) {
            closedOrders++;
        }

        @Override
        public void onOrderExpired(final OrderExpiredDecoder event) {
            closedOrders++;
        }

        @Override
        public void onOrderTriggered(final OrderTriggeredDecoder event) {
            triggeredStops++;
        }
    }
}
