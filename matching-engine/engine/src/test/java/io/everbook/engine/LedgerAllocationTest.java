package io.everbook.engine;

import com.sun.management.ThreadMXBean;
import io.everbook.api.AdjustBalance;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * I25 with balances, fees, quotes, lists and special orders, measured as {@link ZeroAllocationTest} does.
 */
class LedgerAllocationTest {
    private static final int ROUNDS = 3_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2048]);
    private final long[] numbers = new long[1_000];
    private final NewOrder order = new NewOrder().instrument(7);
    private final MassQuote quotes = new MassQuote();
    private final SetMarketMakerProtection protection = new SetMarketMakerProtection().instrument(7).limit(60, 100);
    private final SetDeadMansSwitch countdown = new SetDeadMansSwitch().timeoutNs(40);
    private final NewSpecialOrder stop = new NewSpecialOrder().instrument(7).side(Side.BUY).quantity(10);
    private final NewOrderList pair = new NewOrderList().instrument(7).oco(
        new OrderLeg().clientOrderId(0, 8).side(Side.BUY).quantity(20).limit(95),
        new OrderLeg().clientOrderId(0, 9).side(Side.BUY).quantity(20).stopLimit(130, 130));
    private final MassCancel massCancel = new MassCancel();
    private final AdjustBalance deposit = new AdjustBalance().account(5).asset(LedgerRig.QUOTE).deposit(1);
    private final NewSpecialOrder special = new NewSpecialOrder().instrument(7);
    private final CancelReplace replace = new CancelReplace().instrument(7).with(special);
    private EngineRig rig;
    private long name;
    private int trades;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAllocateNothingInSteadyState() {
        rig = LedgerRig.spot().fees(500, 1_500)
            .deposit(5, LedgerRig.QUOTE, 1L << 50).deposit(6, LedgerRig.QUOTE, 1L << 50)
            .deposit(5, LedgerRig.BASE, 1L << 50).deposit(6, LedgerRig.BASE, 1L << 50).rig;

        requireNothingAllocated(this::play);
    }

    @Test
    void shouldAllocateNothingForPositionsPegsScalesAndRepeats() {
        rig = new EngineRig(EngineConfig.builder().positionRisk().logicVersion(4).conclude()).readyToTrade();
        rig.send(OPERATOR, new ChangeInstrumentTerms().instrument(7).decimals(3, 0, 0, 0).tickFrom(200, 10));
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(7).assets(0, 2));
        for (final int session : new int[] {101, 201}) {
            rig.send(OPERATOR, new DefineAccount().account(session).participant(session / 10));
            rig.send(OPERATOR, new ChangeSession().targetSession(session).account(session));
            rig.send(session, new SetClientIdWindow().orders(64));
        }

        requireNothingAllocated(this::playPositions);
    }

    private void playPositions() {
        for (int i = 1; i <= ROUNDS; i++) {
            send(201, special.reset().clientOrderId(0, ++name).side(Side.SELL).limit(110).quantity(30));
            replace.origClientOrderId(0, name);
            send(101, order.clientOrderId(0, name).side(Side.BUY).market().quantity(20));
            send(101, order);
            send(101, special.clientOrderId(0, ++name).pegged(PegPrice.PRIMARY, -5).following().reduceOnly());
            special.reset().clientOrderId(0, name).side(Side.SELL).limit(120).quantity(10);
            send(201, replace);
            send(201, order.clientOrderId(0, ++name).quantity(30));
        }
    }

    private void requireNothingAllocated(final Runnable rounds) {
        for (final int session : new int[] {OPERATOR, 101, 201}) {
            final String line = rig.testRequest(session, session).get(0);
            numbers[session] = Long.parseLong(line.replaceAll(".* command (\\d+) .*", "$1"));
        }
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 8; i++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            rounds.run();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(least).isZero();
        assertThat(trades).isGreaterThan(8 * ROUNDS);
    }

    private void play() {
        for (int i = 1; i <= ROUNDS; i++) {
            send(101, protection);
            send(101, quotes.clear().quoteId(i).quote(7, 100, 50, 110, 50));
            send(201, pair);
            send(201, stop.clientOrderId(0, 3).stop(110).protection(20));
            send(201, order.clientOrderId(0, 1).side(Side.BUY).limit(110).quantity(20));
            send(201, order.clientOrderId(0, 2).side(Side.SELL).market().quantity(20));
            send(201, countdown);
            send(OPERATOR, deposit);
            if (i % 5 == 0) {
                send(101, massCancel);
                send(201, massCancel);
            }
        }
    }

    private void send(final int session, final Command<?> command) {
        final int length = command.encode(buffer, 0, 1, session, ++numbers[session], 0);
        final MatchingEngine engine = rig.engine();
        engine.apply(engine.sequence() + 1, engine.timeNs() + 10, session, buffer, 0, length, rig.events);
        trades += rig.events.count() > 3 ? 1 : 0;
    }
}
