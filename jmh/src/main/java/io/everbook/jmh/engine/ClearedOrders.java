package io.everbook.jmh.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.jmh.Defaults;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Measures the same orders and cancels in a spot instrument and in a perpetual, on the full command path with balances
 * and fees. A cycle enters two passive orders, cancels a random one of 20,000 open orders, and fills the second order
 * with a third. A cancelled order is therefore about 55,000 commands old at the median. The accounts and sides are
 * random, so positions open, grow, shrink and turn round.
 */
public class ClearedOrders extends Defaults {
    private static final int INSTRUMENT = CommandPathEngine.FIRST_INSTRUMENT;
    private static final int MAKER = CommandPathEngine.FIRST;
    private static final int TAKER = MAKER + 1;
    private static final int FEED = MAKER + 2;
    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final int ACCOUNTS_EACH = 500;
    private static final int LEVELS = 50;
    private static final int OPEN_ORDERS = 20_000;
    private static final int CYCLES = 100_000;
    private static final long MID = 10_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final NewOrder order = new NewOrder().instrument(INSTRUMENT);
    private final CancelOrder cancel = new CancelOrder().instrument(INSTRUMENT);
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final long[] numbers = new long[FEED + 1];
    private final long[] openOrders = new long[OPEN_ORDERS];

    /** The kind of instrument. The spot exchange has no extension. */
    @Param({"spot", "perpetual"})
    private String product;

    private CommandPathEngine exchange;
    private long lastOrder;
    private EventListener checker;

    /** Creates the benchmark. */
    public ClearedOrders() {
    }

    /** Funds the accounts, and fills the book behind the prices that trade. */
    @Setup(Level.Trial)
    public void open() {
        final boolean isPerpetual = "perpetual".equals(product);
        final EngineConfig.Builder config = CommandPathEngine.config().spotRisk();
        exchange = new CommandPathEngine(
            isPerpetual ? config.extension(Perpetuals.NAME, new Perpetuals()) : config, 2, 64, 0);
        exchange.operate(new DefineInstrument().instrument(INSTRUMENT).priceRange(1, 2 * MID));
        exchange.operate(new ChangeInstrumentRules().instrument(INSTRUMENT).assets(BASE, QUOTE));
        exchange.operate(new SetFees().rates(200, 500));
        if (isPerpetual) {
            definePerpetual();
        }
        for (int account = 1; account <= 2 * ACCOUNTS_EACH; account++) {
            exchange.operate(new DefineAccount().account(account).participant(account > ACCOUNTS_EACH ? TAKER : MAKER));
            exchange.operate(new AdjustBalance().account(account).asset(BASE).deposit(1L << 40));
            exchange.operate(new AdjustBalance().account(account).asset(QUOTE).deposit(1L << 40));
        }
        for (int i = 0; i < OPEN_ORDERS; i++) {
            enterDeep(i % 2 == 0 ? Side.BUY : Side.SELL);
            openOrders[i] = lastOrder;
        }
    }

    /** Processes the commands. */
    @Benchmark
    @OperationsPerInvocation(4 * CYCLES)
    public void commands() {
        for (int i = 0; i < CYCLES; i++) {
            final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            final long price = MID - 1 + random.nextInt(3);
            final long quantity = 1 + random.nextInt(10);
            final int place = random.nextInt(OPEN_ORDERS);
            final long cancelled = openOrders[place];
            enterDeep(side);
            openOrders[place] = lastOrder;
            enter(MAKER, side, price, quantity);
            send(MAKER, cancel.clientOrderId(0, cancelled));
            enter(TAKER, side == Side.BUY ? Side.SELL : Side.BUY, price, quantity);
        }
    }

    /** Fails the run if the flow no longer trades and cancels, because rejections would look fast. */
    @TearDown(Level.Trial)
    public void check() {
        final long[] counts = new long[3];
        checker = new EventListener() {
            @Override
            public void onOrderExecuted(final OrderExecutedDecoder event) {
                counts[0]++;
            }

            @Override
            public void onOrderCancelled(final OrderCancelledDecoder event) {
                counts[1]++;
            }

            @Override
            public void onExtensionEvent(final ExtensionEventDecoder event) {
                counts[2] += event.account() > 0 ? 1 : 0;
            }
        };
        commands();
        final long[] expected = {2 * CYCLES, CYCLES, "perpetual".equals(product) ? 2 * CYCLES : 0};
        if (!Arrays.equals(counts, expected)) {
            throw new EverbookException("the numbers of fills, cancels and position events are "
                + Arrays.toString(counts) + "; expected " + Arrays.toString(expected));
        }
    }

    /** A command advances the clock by 1 ns, so the one price stays fresh. */
    private void definePerpetual() {
        exchange.operate(new ChangePolicy().extension(Perpetuals.NAME));
        exchange.operate(PerpetualCommands.definePerpetual(INSTRUMENT, PerpetualSettings.builder()
            .tier(0, 5_000, 100).tier(1_000_000, 10_000, 50).maxPosition(1 << 30).quorum(1).build()));
        exchange.addSession(FEED, new DefineSession().trader(false).prices(true));
        send(FEED, PerpetualCommands.setPrices(0, new PriceEntry(INSTRUMENT, MID, 0, 1_000_000)));
    }

    private void enterDeep(final Side side) {
        final long distance = 2 + random.nextInt(LEVELS);
        enter(MAKER, side, side == Side.BUY ? MID - distance : MID + distance, 1 + random.nextInt(10));
    }

    private void enter(final int session, final Side side, final long price, final long quantity) {
        send(session, order.account(1 + (session - MAKER) * ACCOUNTS_EACH + random.nextInt(ACCOUNTS_EACH))
            .clientOrderId(0, ++lastOrder).side(side).limit(price).quantity(quantity));
    }

    private void send(final int session, final Command<?> command) {
        exchange.send(session, ++numbers[session], command);
        if (checker != null) {
            final EventBuffer events = exchange.events();
            dispatcher.dispatchAll(events.buffer(), events.eventsOffset(), events.eventsLength(), checker);
        }
    }
}
