package io.everbook.engine;

import io.everbook.api.AwaitSafe;
import io.everbook.api.ChangeSession;
import io.everbook.api.EverbookException;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrderList;
import io.everbook.api.OrderLeg;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A snapshot with accounts, what governs sessions, quotes and money: whatever byte of it changes, it is refused by
 * name, or nothing came of it.
 */
@Tag(Suite.MEDIUM)
class SnapshotDamageTest {
    private static final EngineConfig CONFIG =
        EngineConfig.builder().logicVersion(LOGIC_VERSION).maxOrders(256).maxSessions(16)
        .maxParticipants(16).maxConnections(16).maxInstruments(4).maxAccounts(4).spotRisk().conclude();

    private final LedgerRig rig = new LedgerRig(CONFIG).fees(100, 200);

    SnapshotDamageTest() {
        rig.deposit(5, LedgerRig.QUOTE, 100_000).deposit(6, LedgerRig.BASE, 1_000);
        rig.send(OPERATOR, new ChangeSession().targetSession(101).account(5).throttle(9, 500)
            .cancelOnDisconnectAfter(700).selfTradePrevention(SelfTradePrevention.DECREMENT));
        rig.send(101, new SetMarketMakerProtection().instrument(7).limit(50, 100));
        rig.send(101, new MassQuote().quoteId(3).quote(7, 95, 30, 0, 0));
        rig.send(201, limit(1, Side.SELL, 95, 20));
        rig.send(201, new SetDeadMansSwitch().timeoutNs(900));
        rig.send(101, new NewOrderList().instrument(7).oco(
            new OrderLeg().clientOrderId(0, 8).quantity(20).limit(90),
            new OrderLeg().clientOrderId(0, 9).quantity(20).stopLimit(130, 130)));
        rig.rig.close(101);
    }

    @Test
    void shouldRefuseWhateverHasChanged() {
        damage(rig.rig.engine(), CONFIG);
    }

    @Test
    void shouldRefuseAnyChangeToChannelsWithdrawalsAndTheSafeMark() {
        final MoneyRig money = new MoneyRig();
        money.accept(MoneyRig.WALLET, MoneyRig.deposit(1, MoneyRig.ALICE, 1_000));
        money.requestAndCommit(MoneyRig.terms(1, 10));
        money.mark();
        money.claim(2, MoneyRig.terms(2, 10));
        money.accept(MoneyRig.WALLET, MoneyRig.deposit(3, MoneyRig.ALICE, 50).asset(9));
        money.accept(OPERATOR, new RequestWithdrawal().terms(MoneyRig.terms(3, 10)).expireTimeNs(9_000));
        money.request(MoneyRig.terms(4, 10));
        money.cancel(4);
        money.accept(101, new AwaitSafe());

        damage(money.log.engine(), MoneyRig.CONFIG);
    }

    private static void damage(final MatchingEngine engine, final EngineConfig config) {
        final List<byte[]> original = SnapshotCopy.records(engine);
        final List<byte[]> records = SnapshotCopy.records(engine);
        final Random random = new Random(12);
        int refused = 0;
        for (int i = 0; i < 12_000; i++) {
            final byte[] record = records.get(random.nextInt(records.size()));
            final int at = random.nextInt(record.length);
            final byte before = record[at];
            record[at] = (byte) random.nextInt();
            refused += restoresTo(records, original, config) ? 0 : 1;
            record[at] = before;
        }
        assertThat(refused).isGreaterThan(6_000);
    }

    private static boolean restoresTo(
        final List<byte[]> records, final List<byte[]> original, final EngineConfig config) {
        try {
            assertThat(SnapshotCopy.records(SnapshotCopy.restore(records, config)))
                .usingElementComparator(Arrays::compare).containsExactlyElementsOf(original);
            return true;
        } catch (final EverbookException expected) {
            assertThat(expected).hasMessageContaining("snapshot");
            return false;
        }
    }
}
