package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.SetFees;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.SelfTradePrevention;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.EngineRig.massCancel;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Accounts: who may reach them, whose orders belong together (SMP-1), the kill switch (KIL-1), and mass cancels by
 * account (MAS-1).
 */
class AccountTest {
    private final EngineRig rig = EngineRig.trading();

    private List<String> account(final int id, final int participant, final int group) {
        return rig.send(OPERATOR, new DefineAccount().account(id).participant(participant).tradeGroup(group));
    }

    private void copy() {
        rig.engine(SnapshotCopy.of(rig.engine(), EngineConfig.defaults().beginningWith(1)));
    }

    private static ChangeSession preventing(final int session, final int account, final SelfTradePrevention mode) {
        return new ChangeSession().targetSession(session).account(account).selfTradePrevention(mode);
    }

    @Test
    void shouldDefineAccountsOnceAndForKnownParticipants() {
        assertThat(account(5, 10, 3)).containsExactly("1 ACCOUNT #8 a5 of 10 group 3");
        assertThat(account(5, 20, 0)).containsExactly("1 REJECTED #9 template 40 i0 o- c0 ALREADY_DEFINED");
        assertThat(account(6, 30, 0).get(0)).endsWith("UNKNOWN_PARTICIPANT");
        assertThat(account(0, 10, 0).get(0)).endsWith("INVALID_FIELD");
        assertThat(account(6, 10, -1).get(0)).endsWith("INVALID_FIELD");
    }

    @Test
    void shouldBoundTheNumberOfAccounts() {
        final EngineRig small =
            new EngineRig(EngineConfig.builder().logicVersion(1).maxAccounts(1).conclude()).readyToTrade();
        small.send(OPERATOR, new DefineAccount().account(5).participant(10));
        assertThat(small.send(OPERATOR, new DefineAccount().account(6).participant(10)).get(0)).endsWith("TOO_MANY");
    }

    @Test
    void shouldLetRiskReachItsOwnParticipantAlone() {
        account(5, 10, 0);
        account(6, 20, 0);
        assertThat(rig.send(103, new DefineAccount().account(7).participant(10)).get(0)).startsWith("103 ACCOUNT");
        assertThat(rig.send(103, new DefineAccount().account(8).participant(20)).get(0)).endsWith("NOT_AUTHORISED");
        assertThat(rig.send(103, new ChangeAccount().account(6).enabled(false)).get(0)).endsWith("NOT_AUTHORISED");
        assertThat(rig.send(103, new ChangeAccount().account(9).enabled(false)).get(0)).endsWith("UNKNOWN_ACCOUNT");
        assertThat(rig.send(103, new ChangeSession().targetSession(201)).get(0)).endsWith("NOT_AUTHORISED");
        assertThat(rig.send(103, new ChangeSession().targetSession(999)).get(0)).endsWith("UNKNOWN_SESSION");
        assertThat(rig.send(101, new ChangeSession().targetSession(101)).get(0)).endsWith("NOT_AUTHORISED");
        assertThat(rig.send(103, new ChangeSession().targetSession(101).account(6)).get(0))
            .endsWith("UNKNOWN_ACCOUNT");
    }

    @Test
    void shouldTellTheAccountOfAnOrderBeItNamedOrTheSessionsOwn() {
        account(5, 10, 0);
        account(6, 10, 0);
        account(7, 20, 0);
        rig.send(OPERATOR, new ChangeSession().targetSession(101).account(5));
        assertThat(accountOf(rig.send(101, limit(1, BUY, 100, 10)))).isEqualTo(5);
        assertThat(accountOf(rig.send(101, limit(2, BUY, 100, 10).account(6)))).isEqualTo(6);
        assertThat(accountOf(rig.send(102, limit(1, BUY, 100, 10)))).isZero();
        assertThat(rig.send(101, limit(3, BUY, 100, 10).account(7)).get(0)).endsWith("UNKNOWN_ACCOUNT");
        assertThat(rig.send(101, limit(3, BUY, 100, 10).account(8)).get(0)).endsWith("UNKNOWN_ACCOUNT");
    }

    private int accountOf(final List<String> accepted) {
        assertThat(accepted.get(0)).contains(" ACCEPTED ");
        final int[] account = {-1};
        new EventDispatcher().dispatchAll(
            rig.events.buffer(), rig.events.eventsOffset(), rig.events.eventsLength(), new EventListener() {
                @Override
                public void onOrderAccepted(final OrderAcceptedDecoder event) {
                    account[0] = event.account();
                }
            });
        return account[0];
    }

    /** SMP-1: a trade group goes before the account, the account before the participant. */
    @Test
    void shouldPreventSelfTradesByGroupThenAccountThenParticipant() {
        account(5, 10, 0);
        account(6, 10, 0);
        account(7, 10, 77);
        account(8, 20, 77);
        account(77, 20, 0);
        rig.send(OPERATOR, preventing(201, 8, SelfTradePrevention.CANCEL_NEWEST));
        rig.send(OPERATOR, preventing(102, 5, SelfTradePrevention.CANCEL_NEWEST));
        copy();
        rig.send(101, limit(1, SELL, 100, 10).account(5));
        assertThat(rig.send(102, limit(1, BUY, 100, 10).account(6))).hasSize(3).element(1).asString()
            .contains("EXECUTED");
        rig.send(101, limit(2, SELL, 100, 10).account(5));
        assertThat(rig.send(102, limit(2, BUY, 100, 10))).containsExactly(
            "102 ACCEPTED #2 o0.2 c2 i7 BUY 100 x 10 LIMIT GTC",
            "102 PREVENTED p1 o0.2 c2 TAKER 100 x 0 leaves 10 CANCEL_NEWEST",
            "101 PREVENTED p1 o1.2 c2 MAKER 100 x 0 leaves 10 CANCEL_NEWEST",
            "102 CANCELLED #2 o0.2 c2 i7 BUY 100 x 10 executed 0 SELF_TRADE");
        assertThat(rig.send(201, limit(1, BUY, 100, 10).account(77))).hasSize(3);
        rig.send(101, limit(3, SELL, 100, 10).account(7));
        assertThat(rig.send(201, limit(2, BUY, 100, 10))).hasSize(4).last().asString().endsWith("SELF_TRADE");
    }

    /** KIL-1 */
    @Test
    void shouldCancelAndRefuseTheOrdersOfADisabledAccount() {
        account(5, 10, 0);
        rig.send(102, limit(9, BUY, 95, 10).account(5));
        rig.send(101, limit(1, BUY, 100, 10).account(5));
        rig.send(101, limit(2, BUY, 100, 10));
        rig.send(101, limit(3, SELL, 105, 20).account(5));
        assertThat(rig.send(103, new ChangeAccount().account(5).enabled(false))).containsExactly(
            "101 CANCELLED #0 o1.1 c1 i7 BUY 100 x 10 executed 0 KILL_SWITCH",
            "101 CANCELLED #0 o3.1 c3 i7 SELL 105 x 20 executed 0 KILL_SWITCH",
            "102 CANCELLED #0 o0.1 c9 i7 BUY 95 x 10 executed 0 KILL_SWITCH",
            "103 ACCOUNT #1 a5 DISABLED cancelled 3 remaining 0");
        copy();
        assertThat(rig.send(101, limit(4, BUY, 100, 10).account(5)).get(0)).endsWith("ACCOUNT_DISABLED");
        assertThat(rig.send(103, new ChangeAccount().account(5).enabled(true))).containsExactly(
            "103 ACCOUNT #2 a5 ENABLED cancelled 0 remaining 0");
        assertThat(rig.send(101, limit(4, BUY, 100, 10).account(5)).get(0)).contains("ACCEPTED");
    }

    /** KIL-1, RSK-1, FEE-1, since logic version 2. */
    @Test
    void shouldLeaveMoneyAndItsSwitchesToTheExchange() {
        final EngineConfig newest = EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION).conclude();
        final EngineRig strict = new EngineRig(newest).readyToTrade();
        strict.send(OPERATOR, new DefineAccount().account(5).participant(10));

        assertThat(strict.send(103, new AdjustBalance().account(5).asset(1).deposit(1_000_000_000_000L)).get(0))
            .endsWith("NOT_AUTHORISED");
        assertThat(strict.send(103, new SetFees().account(5).rates(-1_000_000, 0)).get(0)).endsWith("NOT_AUTHORISED");
        assertThat(strict.send(103, new ChangeAccount().account(5).enabled(false)).get(0)).contains("DISABLED");
        assertThat(strict.send(103, new ChangeAccount().account(5).enabled(true)).get(0)).contains("ENABLED");

        strict.send(OPERATOR, new ChangeAccount().account(5).enabled(false));
        strict.send(103, new ChangeAccount().account(5).enabled(false));
        strict.engine(SnapshotCopy.of(strict.engine(), newest));
        assertThat(strict.send(103, new ChangeAccount().account(5).enabled(true)).get(0)).endsWith("NOT_AUTHORISED");
        assertThat(strict.send(OPERATOR, new ChangeAccount().account(5).enabled(true)).get(0)).contains("ENABLED");
    }

    /** KIL-1, SEQ-5 */
    @Test
    void shouldTellOfTenThousandOrdersARecordAndLetTheRestNotTrade() {
        account(5, 10, 0);
        for (int i = 1; i <= 10_003; i++) {
            rig.send(101, limit(i, BUY, 100, 10).account(5));
        }
        final List<String> record = rig.send(103, new ChangeAccount().account(5).enabled(false));
        assertThat(record).hasSize(10_001).last().isEqualTo(
            "103 ACCOUNT #1 a5 DISABLED cancelled 10000 remaining 3");
        assertThat(rig.levels(BUY)).isEmpty();
        copy();
        assertThat(rig.send(201, limit(1, SELL, 100, 10))).hasSize(4).element(2).asString()
            .startsWith("101 CANCELLED #0 o10002.1");
    }

    /** MAS-1 */
    @Test
    void shouldMassCancelByAccount() {
        account(5, 10, 0);
        rig.send(101, limit(1, BUY, 100, 10).account(5));
        rig.send(101, limit(2, BUY, 100, 10));
        assertThat(rig.send(101, massCancel().account(6))).containsExactly("101 MASS_CANCELLED #3 0 remaining 0");
        assertThat(rig.send(101, massCancel().account(5))).containsExactly(
            "101 CANCELLED #4 o0.1 c1 i7 BUY 100 x 10 executed 0 MASS_CANCEL",
            "101 MASS_CANCELLED #4 1 remaining 0");
        assertThat(rig.send(101, massCancel()).get(1)).endsWith(" 1 remaining 0");
    }

    /** INS-1 */
    @Test
    void shouldBoundTheOpenOrdersOfAnAccountAcrossItsSessions() {
        account(5, 10, 0);
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(7).maxOpenOrders(2));
        rig.send(101, limit(1, BUY, 100, 10).account(5));
        rig.send(102, limit(1, BUY, 100, 10).account(5));
        assertThat(rig.send(102, limit(2, BUY, 100, 10).account(5)).get(0)).endsWith("TOO_MANY_OPEN_ORDERS");
        assertThat(rig.send(102, limit(2, BUY, 100, 10)).get(0)).contains("ACCEPTED");
    }
}
