package io.everbook.testkit.verify.cascade;

import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EverbookException;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.embedded.LogCommands;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.Perpetuals;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;

/** Runs the cascade on an engine in this process, without a journal and on a simulated clock. */
final class LocalCascade {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final long COMMAND_NS = 1_000;
    private static final long TIMER_NS = 1_000_000;

    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(Command.MAX_ENCODED_LENGTH));
    private final LogCommands log = new LogCommands(buffer, 1);
    private final EventBuffer events = new EventBuffer();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final SessionProgress progress = new SessionProgress();
    private final PriceScript prices = new PriceScript();
    private final long[] numbers = new long[CascadeMarket.SESSIONS.size() + 1];
    private final CascadeMarket market;
    private final MatchingEngine engine;

    private long nowNs = 1_800_000_000_000_000_000L;

    /** Opens the positions. */
    LocalCascade(final CascadeMarket market, final ExtensionFactory perpetuals) {
        this.market = market;
        engine = MatchingEngine.create(EngineConfig.builder().spotRisk().maxAccounts(market.accounts())
            .logicVersion(MatchingEngine.LOGIC_VERSION).extension(Perpetuals.NAME, perpetuals).conclude());
        send(CascadeMarket.OPERATOR, new ChangePolicy().extension(Perpetuals.NAME));
        market.define(this::send);
        market.populate((session, command) -> {
            reportPrices();
            send(session, command);
        });
    }

    /** Returns the thread's CPU time for each position, from the fall to the last liquidation. */
    long run() {
        final long lots = market.lotsToLiquidate();
        final long limit = engine.sequence() + market.positions() + 10_000;
        final long startNs = THREADS.getCurrentThreadCpuTime();
        prices.fall();
        while (progress.lotsLiquidated() < lots) {
            if (engine.sequence() > limit) {
                throw new EverbookException("the cascade over " + market.positions() + " positions has liquidated "
                    + progress.lotsLiquidated() + " lots at sequence " + limit + "; expected " + lots);
            }
            nowNs += TIMER_NS;
            reportPrices();
            apply(0, log.timeAdvanced());
        }
        return (THREADS.getCurrentThreadCpuTime() - startNs) / market.positions();
    }

    AccountTotals totals() {
        return AccountTotals.of(engine, market);
    }

    private void reportPrices() {
        prices.poll(nowNs, command -> send(CascadeMarket.FEED, command));
    }

    private void send(final int session, final Command<?> command) {
        if (numbers[session] == 0) {
            apply(0, log.opened(session, session));
            apply(session, log.logon(session));
        }
        apply(session, command.encode(buffer, 0, 1, session, ++numbers[session], 0));
    }

    private void apply(final long connection, final int length) {
        nowNs += COMMAND_NS;
        engine.apply(engine.sequence() + 1, nowNs, connection, buffer, 0, length, events);
        dispatcher.dispatchAll(events.buffer(), events.eventsOffset(), events.eventsLength(), progress);
        progress.requireSuccess();
    }
}
