package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineSession;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetFees;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Random;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * No bytes make the engine throw, whatever they change in commands that are right: about accounts, quotes and money,
 * and the orders that these concern. What comes of it can be written to a snapshot and read again.
 */
class ChangedBytesTest {
    private static final int[] SESSIONS = {101, 102, 201, OPERATOR};

    private final Random random = new Random(20_261_217);

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTakeAnyChangeWithoutARiskPolicy() {
        play(new LedgerRig(EngineConfig.defaults().beginningWith(LOGIC_VERSION)));
    }

    @Test
    void shouldTakeAnyChangeWithOne() {
        play(LedgerRig.spot());
    }

    /** A lookahead loads sessions and balances only if there are many. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldTakeAnyChangeWithManySessionsAndBalances() {
        final LedgerRig rig = LedgerRig.spot();
        for (int session = 1_000; session < 1_040; session++) {
            rig.send(OPERATOR, new DefineSession().newSession(session).participant(10));
        }
        for (int asset = 10; asset < 4_200; asset++) {
            rig.deposit(5, asset, 1);
        }
        play(rig);
    }

    private void play(final LedgerRig rig) {
        for (final int account : new int[] {5, 6}) {
            rig.deposit(account, LedgerRig.BASE, 1_000_000).deposit(account, LedgerRig.QUOTE, 1_000_000_000);
        }
        final Command<?>[] commands = commands();
        int accepted = 0;
        for (int i = 0; i < 60_000; i++) {
            final int session = SESSIONS[random.nextInt(SESSIONS.length)];
            final int length = commands[random.nextInt(commands.length)].encode(
                rig.rig.command, 0, 1, session, numberOf(rig.rig, session), 0);
            for (int flips = Math.max(0, random.nextInt(8) - 4); flips > 0; flips--) {
                change(rig.rig, length);
            }
            loadAhead(rig.rig, length, i);
            accepted += rig.rig.raw(session, length).stream().anyMatch(line -> line.contains("REJECTED")) ? 0 : 1;
            if (i % 10_000 == 9_999) {
                rig.copy();
            }
        }
        assertThat(accepted).isGreaterThan(5_000);
    }

    /** Adds more commands than a lookahead holds, some of them cut short by the end of their buffer. */
    private static void loadAhead(final EngineRig rig, final int length, final int step) {
        final Lookahead lookahead = rig.engine().lookahead();
        lookahead.add(rig.command, 0, length);
        lookahead.add(new UnsafeBuffer(rig.command, 0, step % length), 0, step % length);
        if (step % 1_000 == 0) {
            final long hash = rig.engine().fullHash();
            lookahead.load();
            assertThat(rig.engine().fullHash()).isEqualTo(hash);
        } else if (step % 1_000 < 500) {
            lookahead.load();
        }
    }

    /** A byte of what follows the header, or a whole number of it to one that is on the edge. */
    private void change(final EngineRig rig, final int length) {
        final int at = 32 + random.nextInt(length - 32);
        if (random.nextInt(3) > 0) {
            rig.command.putByte(at, (byte) random.nextInt());
        } else {
            final long[] edges = {0, 1, -1, 5, 10, Long.MAX_VALUE, Long.MIN_VALUE, Integer.MAX_VALUE};
            rig.command.putLong(Math.min(at & -8, length - 8), edges[random.nextInt(edges.length)]);
        }
    }

    private static long numberOf(final EngineRig rig, final int session) {
        final String line = rig.testRequest(session, session).get(rig.events.count() - 1);
        return Long.parseLong(line.replaceAll(".* command (\\d+) .*", "$1")) + 1;
    }

    private static Command<?>[] commands() {
        final OrderLeg one = new OrderLeg().clientOrderId(0, 21).quantity(10).limit(95);
        final OrderLeg two = new OrderLeg().clientOrderId(0, 22).quantity(10).stop(120);
        return new Command<?>[] {
            EngineRig.limit(1, Side.BUY, 100, 30), EngineRig.limit(2, Side.SELL, 100, 20).account(5),
            EngineRig.market(3, Side.BUY, 20), EngineRig.amend(1).price(105), EngineRig.amend(2).quantity(40),
            EngineRig.cancel(1), EngineRig.massCancel().account(5),
            special(4).stop(105), special(5).stopLimit(110, 115), special(6).trailing(200),
            special(7).market().quoteAmount(3_000), special(8).market().restAtProtection(10),
            special(9).limit(95).iceberg(10).goodTill(5_000), special(10).pegged(PegPrice.PRIMARY, 5),
            new NewOrderList().instrument(7).oco(one, two), new NewOrderList().instrument(7).oto(one, two),
            new MassQuote().quoteId(5).quote(7, 95, 20, 105, 20),
            new SetMarketMakerProtection().instrument(7).limit(30, 100), new SetDeadMansSwitch().timeoutNs(1_000),
            new DefineAccount().account(9).participant(10).tradeGroup(3), new ChangeAccount().account(5).enabled(true),
            new ChangeSession().targetSession(102).account(5).cancelOnDisconnectAfter(10).throttle(4_000, 10),
            new AdjustBalance().account(5).asset(LedgerRig.QUOTE).deposit(100),
            new SetFees().account(5).rates(-10, 500), new BustTrade().instrument(7).bust(3),
            new BustTrade().instrument(7).correct(5, 95),
            new ChangeInstrumentRules().instrument(7).assets(LedgerRig.BASE, LedgerRig.QUOTE).bands(500, 800),
            new ChangeInstrumentState().instrument(7).state(InstrumentState.OPENING_AUCTION),
            new ChangeInstrumentState().instrument(7).state(InstrumentState.CONTINUOUS),
            new ChangeInstrumentState().instrument(7).state(InstrumentState.CONTINUOUS)};
    }

    private static NewSpecialOrder special(final long clientId) {
        return new NewSpecialOrder().instrument(7).clientOrderId(0, clientId).side(Side.BUY).quantity(20);
    }
}
