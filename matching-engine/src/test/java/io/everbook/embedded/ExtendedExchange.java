package io.everbook.embedded;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.TradingSession;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Audience;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An embedded exchange with an extension that runs a test's actions. Each firm has one account and two sessions, of
 * which the first has the firm's id, as the account does.
 */
public final class ExtendedExchange implements AutoCloseable, ExtensionFactory {
    /** The extension id. */
    public static final int ID = 100;
    /** The instrument that it clears. */
    public static final int INSTRUMENT = 7;
    /** A firm. */
    public static final int BUYER = 10;
    /** Another firm. */
    public static final int SELLER = 20;

    /** The extension cancels this firm's resting orders when they would trade. */
    public static final int UNFUNDED = 30;

    private static final EventListener NOBODY = new EventListener() { };

    private final List<Consumer<ExtensionHost>> actions = new CopyOnWriteArrayList<>();
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Map<Integer, TradingSession> sessions = new HashMap<>();
    private final EmbeddedExchange exchange;
    private volatile long timeNs = 1_700_000_000_000_000_000L;
    private Reason outcome;
    private long lastId;

    /**
     * Opens a new exchange, whose snapshots delete the records of earlier days.
     *
     * @param directory its directory.
     */
    public ExtendedExchange(final Path directory) {
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(1 << 14).extension("TEST", this).conclude())
            .retention(new Retention(TimeUnit.HOURS.toNanos(1), 1)).messages(messages::add).clock(() -> timeNs)
            .listener(new EventListener() {
                @Override
                public void onCommandDecided(final long number, final Reason reason, final long sequence) {
                    outcome = reason;
                }
            }).conclude());
        operate(new ChangePolicy().extension("TEST"));
        operate(new DefineInstrument().instrument(INSTRUMENT).priceRange(1, 1_000));
        operate(new ChangeInstrumentRules().instrument(INSTRUMENT).assets(2, 1));
        run(host -> host.own(INSTRUMENT, true));
        for (final int firm : new int[] {BUYER, SELLER, UNFUNDED}) {
            operate(new DefineParticipant().participant(firm));
            operate(new DefineAccount().account(firm).participant(firm));
            for (int session = firm; session < firm + 2; session++) {
                operate(new DefineSession().newSession(session).participant(firm));
                operate(new ChangeSession().targetSession(session).account(firm));
            }
            sessions.put(firm, exchange.logon(firm, NOBODY));
        }
    }

    /** {@return the exchange} */
    public EmbeddedExchange exchange() {
        return exchange;
    }

    /** {@return the side, price and displayed quantity of each order in the engine's book} */
    public List<String> displayed() {
        final List<String> orders = new ArrayList<>();
        exchange.readable().venue().forEachOrder(order -> {
            if (order.shown() > 0) {
                orders.add(order.side() + " " + order.price() + " " + order.shown());
            }
        });
        return orders;
    }

    List<String> messages() {
        return messages;
    }

    /**
     * Submits a command and returns its outcome.
     *
     * @param session the sender.
     * @param command the command.
     * @return NONE or the reject reason.
     */
    public Reason send(final int session, final Command<?> command) {
        outcome = null;
        sessions.computeIfAbsent(session, id -> exchange.logon(id, NOBODY)).submit(command);
        return outcome;
    }

    /**
     * Submits an operator's command, which must be accepted.
     *
     * @param command the command.
     */
    public void operate(final Command<?> command) {
        assertThat(send(Genesis.OPERATOR_SESSION, command)).as("%s", messages).isEqualTo(Reason.NONE);
    }

    /**
     * {@return a limit order with a new client order id}
     *
     * @param side the side.
     * @param price the limit.
     * @param quantity the quantity.
     */
    public NewSpecialOrder limit(final Side side, final long price, final long quantity) {
        return new NewSpecialOrder().instrument(INSTRUMENT).clientOrderId(0, ++lastId).side(side).limit(price)
            .quantity(quantity);
    }

    /**
     * Runs an action in a command of the extension.
     *
     * @param action the action.
     */
    public void run(final Consumer<ExtensionHost> action) {
        operate(ExtensionCommand.administrative(ID, 1).values(timerKey(action)));
    }

    /**
     * Runs an action as due work of the next record.
     *
     * @param action the action.
     */
    public void runNext(final Consumer<ExtensionHost> action) {
        final int key = timerKey(action);
        run(host -> host.schedule(key, host.timeNs() + 1));
        passNs(1);
    }

    int timerKey(final Consumer<ExtensionHost> action) {
        actions.add(action);
        return actions.size() - 1;
    }

    /**
     * Moves the clock.
     *
     * @param durationNs the step.
     */
    public void passNs(final long durationNs) {
        timeNs += durationNs;
    }

    /** Liquidates SELLER past an unfunded maker in trade 1, and books trade 2 outside the book. */
    public void liquidate() {
        send(UNFUNDED, limit(Side.BUY, 101, 5));
        send(BUYER, limit(Side.BUY, 100, 5));
        send(SELLER, limit(Side.SELL, 200, 1));
        run(host -> {
            host.publish(Audience.ACCOUNT, 1, SELLER, INSTRUMENT).add(42);
            host.publish(Audience.OPERATOR, 2, 0, INSTRUMENT).add(43);
            host.cancelOrders(SELLER, INSTRUMENT, EndReason.LIQUIDATION);
            host.forceOrder(SELLER, INSTRUMENT, Side.SELL, 90, 3, TimeInForce.IOC, 1);
        });
        run(host -> host.bookTrade(SELLER, UNFUNDED, INSTRUMENT, 5_000, 2, 2));
    }

    @Override
    public int id() {
        return ID;
    }

    @Override
    public Extension create(final ExtensionHost host) {
        return new Extension() {
            @Override
            public Role roleFor(final int commandType) {
                return Role.SYSTEM;
            }

            @Override
            public Reason onCommand(final CommandView command) {
                onTimer(command.value(0));
                return Reason.NONE;
            }

            @Override
            public void onTimer(final long key) {
                actions.get((int) key).accept(host);
            }

            @Override
            public Verdict checkTrade(final TradeView trade) {
                return trade.account(trade.takerSide() == Side.BUY ? Side.SELL : Side.BUY) == UNFUNDED
                    ? Verdict.MAKER_UNFUNDED : Verdict.TRADE;
            }
        };
    }

    @Override
    public void close() {
        exchange.close();
    }
}
