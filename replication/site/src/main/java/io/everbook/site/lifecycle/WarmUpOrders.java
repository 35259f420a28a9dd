package io.everbook.site.lifecycle;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.SiteConfig;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Generates the orders of a {@link JitWarmUp}. It covers the common code paths, singly and in bursts, because the JIT
 * omits branches that it has not seen and recompiles when they occur. It sleeps between polls to leave CPU time to the
 * compiler. Not thread safe.
 */
final class WarmUpOrders {
    private static final int TRADER = 2;
    private static final int INSTRUMENT = 1;
    private static final int WINDOW = 64;
    private static final int ORDERS_A_DAY = 4_096;
    private static final int MIDDLE = 1_000;
    private static final long REST_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final SplittableRandom random = new SplittableRandom(1);
    private final SiteConfig site;
    private final String secret;
    private long commands;
    private long orders;

    WarmUpOrders(final SiteConfig site, final String secret) {
        this.site = site;
        this.secret = secret;
    }

    /** Returns the number of acknowledged commands. */
    long run(final long forNs) {
        try (ExchangeClient operator = connect(Genesis.OPERATOR_SESSION)) {
            for (int version = 2; version <= MatchingEngine.LOGIC_VERSION; version++) {
                submit(operator, new ChangeLogicVersion().logicVersion(version));
            }
            submit(operator, new DefineSession().newSession(TRADER).participant(Genesis.OPERATOR_PARTICIPANT));
            submit(operator, new DefineInstrument().instrument(INSTRUMENT));
            await(operator, () -> operator.unanswered() == 0);
        }
        try (ExchangeClient trader = connect(TRADER)) {
            burst(trader, 1);
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < forNs) {
                burst(trader, random.nextBoolean() ? 1 : random.nextInt(WINDOW));
            }
        }
        return commands;
    }

    private void burst(final ExchangeClient trader, final int count) {
        for (int i = 0; i < count; i++) {
            submit(trader, ++commands % ORDERS_A_DAY == 0 ? new MassCancel() : next());
        }
        await(trader, () -> trader.unanswered() == 0);
    }

    /** Cancels and amends name recent orders, some of which have ended. */
    private Command<?> next() {
        final long recent = Math.max(1, orders - random.nextInt(WINDOW));
        return switch (random.nextInt(8)) {
            case 0, 1 -> new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, recent);
            case 2 -> new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, recent).price(price()).quantity(lots());
            case 3 -> new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, recent).quantity(lots());
            case 4 -> order().timeInForce(TimeInForce.IOC);
            default -> order();
        };
    }

    private NewOrder order() {
        return new NewOrder().instrument(INSTRUMENT).clientOrderId(0, ++orders)
            .side(random.nextBoolean() ? Side.BUY : Side.SELL).limit(price()).quantity(lots());
    }

    private long price() {
        return MIDDLE + random.nextInt(WINDOW);
    }

    private long lots() {
        return 1 + random.nextInt(WINDOW);
    }

    private ExchangeClient connect(final int session) {
        return new ExchangeClient(new ClientConfig().members(site.self().render()).aeronDirectory(site.aeronDirectory())
            .participant(Genesis.OPERATOR_PARTICIPANT).session(session).secret(secret).window(WINDOW).batching(true)
            .listener(new EventListener() {
                @Override
                public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
                    if (session != TRADER && reason != Reason.NONE) {
                        throw new EverbookException("the warm-up exchange rejected its set-up with " + reason);
                    }
                }
            }));
    }

    private static void submit(final ExchangeClient client, final Command<?> command) {
        await(client, () -> client.submit(command) > 0);
    }

    private static void await(final ExchangeClient client, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(REST_NS);
            }
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new EverbookException("the warm-up exchange does not respond; its client is " + client.state());
            }
        }
    }
}
