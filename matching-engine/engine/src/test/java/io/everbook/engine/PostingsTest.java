package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.BustTrade;
import io.everbook.api.Bytes32;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.SetFees;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.Transfer;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.MoneyRig.ALICE;
import static io.everbook.engine.MoneyRig.BASE;
import static io.everbook.engine.MoneyRig.BOB;
import static io.everbook.engine.MoneyRig.QUOTE;
import static io.everbook.engine.MoneyRig.WALLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Compares whole lists of postings, and checks that they lead from the opening balances to the engine's (M6). */
class PostingsTest {
    private final Map<List<Integer>, Long> balances = new HashMap<>();
    private final Set<Posting.Reference> references = new LinkedHashSet<>();
    private EngineRig log;
    private Postings postings;

    @Test
    void shouldPostMoneyFromOutsideAgainstItsChannel() {
        final MoneyRig rig = new MoneyRig();
        observe(rig.log);
        final Bytes32 hash = Bytes32.parse("hash");

        assertThat(send(WALLET, MoneyRig.deposit(1, ALICE, 100).reference(hash)))
            .containsExactly("DEPOSIT 5/2 100", "DEPOSIT CHANNEL 1/2 -100");
        assertThat(send(WALLET, MoneyRig.deposit(1, ALICE, 100).reference(hash))).isEmpty();
        assertThat(send(WALLET, new ReverseDeposit().channel(1).entry(2).deposit(1).account(ALICE).asset(QUOTE)
            .amount(10))).containsExactly("REVERSAL 5/2 -10", "REVERSAL CHANNEL 1/2 10");
        assertThat(send(WALLET, new ClaimWithdrawal().entry(3).terms(MoneyRig.terms(9, 30)))).isEmpty();
        assertThat(send(WALLET, new SettleWithdrawal().channel(1).entry(4).claim(3).paid(true))).containsExactly(
            "WITHDRAWAL 5/2 -30", "WITHDRAWAL CHANNEL 1/2 30", "WITHDRAWAL_FEE 5/2 -1", "WITHDRAWAL_FEE 0/2 1");
        assertThat(send(OPERATOR, new Transfer().requestId(new UUID(0, 8)).fromAccount(ALICE).toAccount(BOB)
            .asset(QUOTE).amount(4))).containsExactly("TRANSFER 5/2 -4", "TRANSFER 6/2 4");

        assertThat(references).containsExactly(
            new Posting.Reference(0, 1, 1, null, hash),
            new Posting.Reference(0, 1, 1, null, Bytes32.ZERO),
            new Posting.Reference(0, 0, 1, new UUID(0, 9), Bytes32.ZERO),
            new Posting.Reference(0, 0, BOB, new UUID(0, 8), Bytes32.ZERO),
            new Posting.Reference(0, 0, ALICE, new UUID(0, 8), Bytes32.ZERO));
        rig.events();
        assertThat(rig.view().inflows()).as("after a snapshot").containsExactly(new MoneyView.Inflow(1, QUOTE, 60));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6, 7})
    void shouldPostTradesFeesBustsAndCorrections(final int version) {
        market(EngineConfig.builder().spotRisk().logicVersion(version));

        assertThat(trade()).containsExactlyInAnyOrder(
            "TRADE 5/1 10", "TRADE 5/2 -1000", "TRADE 6/1 -10", "TRADE 6/2 1000", "FEE 5/2 -10", "FEE 0/2 10");
        assertThat(send(OPERATOR, new BustTrade().instrument(7).bust(1))).containsExactlyInAnyOrder(
            "BUST 5/1 -10", "BUST 5/2 1000", "BUST 6/1 10", "BUST 6/2 -1000", "FEE 5/2 10", "FEE 0/2 -10");
        assertThat(references).containsExactly(new Posting.Reference(7, 1, 0, null, Bytes32.ZERO));
        assertThat(send(OPERATOR, new AdjustBalance().account(ALICE).asset(QUOTE).withdraw(3)))
            .containsExactly("CORRECTION 5/2 -3", "CORRECTION CORRECTIONS 0/2 3");
    }

    /** Without a recorder, the engine settles such a trade on a faster path. */
    @Test
    void shouldPostATradeBetweenBalancesThatAlreadyExist() {
        market(EngineConfig.builder().spotRisk().logicVersion(MatchingEngine.LOGIC_VERSION));
        final List<String> first = trade();

        assertThat(trade()).hasSize(6).isEqualTo(first);
    }

    @Test
    void shouldLeaveOutATradeThatWasRolledBackButKeepThePolicysOwnChanges() {
        market(EngineConfig.builder().risk("failing", FailsForSellers::new).logicVersion(7));
        send(OPERATOR, new AdjustBalance().account(ALICE).asset(QUOTE).deposit(1));

        assertThat(trade()).containsExactly("POLICY 5/3 1");
    }

    @Test
    void shouldKeepTheSideThatAnOldLogicVersionSettled() {
        market(EngineConfig.builder().risk("failing", FailsForSellers::new).logicVersion(6));

        assertThat(trade()).containsExactly("POLICY 5/3 1", "TRADE 5/1 10", "FEE 5/2 -10", "FEE 0/2 10");
    }

    @Test
    void shouldKeepWhatAFailedConsumerDidNotTakeAndRefuseASecondRecorder() {
        observe(new MoneyRig().log);
        log.send(WALLET, MoneyRig.deposit(1, ALICE, 100));
        log.send(WALLET, MoneyRig.deposit(2, ALICE, 100));

        assertThatThrownBy(log.engine().money()::recordPostings).hasMessageContaining("already records");
        assertThatThrownBy(() -> postings.drain(posting -> {
            throw new IllegalStateException("database down");
        })).hasMessage("database down");

        final List<Posting> all = new ArrayList<>();
        postings.drain(all::add);
        assertThat(all).extracting(Posting::index).containsExactly(0, 1, 0, 1);
    }

    private void market(final EngineConfig.Builder config) {
        final EngineRig rig = new EngineRig(config.maxOrders(64).conclude()).readyToTrade();
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(7).assets(BASE, QUOTE));
        rig.send(OPERATOR, new DefineAccount().account(ALICE).participant(10));
        rig.send(OPERATOR, new DefineAccount().account(BOB).participant(20));
        rig.send(OPERATOR, new SetFees().rates(0, 10_000));
        rig.send(OPERATOR, new AdjustBalance().account(ALICE).asset(QUOTE).deposit(5_000));
        rig.send(OPERATOR, new AdjustBalance().account(BOB).asset(BASE).deposit(50));
        observe(rig);
    }

    private List<String> trade() {
        send(201, EngineRig.limit(1, Side.SELL, 100, 10).account(BOB));
        return send(101, EngineRig.limit(2, Side.BUY, 100, 10).account(ALICE));
    }

    private void observe(final EngineRig rig) {
        log = rig;
        postings = log.engine().money().recordPostings();
        log.engine().money().forEachBalance((account, asset, balance, reserved) ->
            balances.put(List.of(account, asset), balance));
    }

    private List<String> send(final int session, final Command<?> command) {
        log.send(session, command);
        final List<String> lines = new ArrayList<>();
        postings.drain(each -> {
            final boolean isAccount = each.book() == Posting.Book.ACCOUNT;
            assertThat(each.sequence()).isEqualTo(log.engine().sequence());
            assertThat(each.index()).isEqualTo(lines.size());
            assertThat(each.balance()).isEqualTo(
                isAccount ? balances.merge(List.of(each.account(), each.asset()), each.amount(), Long::sum) : 0);
            references.add(each.reference());
            lines.add(each.kind() + " " + (isAccount ? "" : each.book() + " ") + each.account() + "/" + each.asset()
                + " " + each.amount());
        });
        log.engine().money().forEachBalance((account, asset, balance, reserved) ->
            assertThat(balances.getOrDefault(List.of(account, asset), 0L)).isEqualTo(balance));
        return lines;
    }

    /** Credits a unit of asset 3 for a buy order, and throws after it has changed a seller's balance. */
    private record FailsForSellers(Balances balances) implements RiskPolicy {
        @Override
        public Reason judge(final RiskOrder order) {
            balances.add(order.account(), 3, order.side() == Side.BUY ? 1 : 0);
            return Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return QUOTE;
        }

        @Override
        public long reserve(final RiskOrder order) {
            return 0;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            balances.add(order.account(), BASE, quantity);
            if (order.side() == Side.SELL) {
                throw new IllegalStateException("no sellers");
            }
        }
    }
}
