package io.everbook.engine.rules.extension;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.Balances;
import io.everbook.api.Bytes32;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.api.extension.Debit;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.Role;
import io.everbook.engine.Postings;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

class ExtensionMoneyTest extends ExtensionFixture {
    private static final int WALLET = 20;

    @ParameterizedTest
    @EnumSource(Purpose.class)
    @Rule("EXT-9")
    void shouldRecordBalancedPostingsOfAcceptedCalls(final Purpose purpose) {
        final Postings postings = engine().money().recordPostings();
        decision = command -> {
            host.post(ALICE, POOL, USD, command.value(0), purpose, FUTURE);
            return command.value(0) == 99 ? Reason.RISK_REFUSED : Reason.NONE;
        };
        LongStream.of(5, 99, 0, -7).forEach(amount -> driver.send(OPERATOR, command(Role.SYSTEM).values(amount)));
        postings.drain(posting -> {
            note(posting.account(), posting.amount());
            assertThat(posting.kind()).hasToString(purpose == Purpose.OTHER ? "EXTENSION" : purpose.name());
            assertThat(posting.reference().instrument()).isEqualTo(FUTURE);
        });

        assertThat(seen).containsExactlyInAnyOrder("2 -5", "-10001 5", "2 7", "-10001 -7");
        assertThat(events()).containsExactly("CommandAccepted");
        assertThat(engine().venue().outstanding(USD)).isEqualTo(3 * DEPOSIT);
    }

    @Test
    @Rule("EXT-9")
    void shouldThrowOnAnInvalidPosting() {
        assertThrowing(() -> pay(ALICE, 99, 1), () -> pay(ExtensionIds.account(OTHER_ID, 1), ALICE, 1),
            () -> pay(Balances.CORRECTIONS_ACCOUNT, ALICE, 1), () -> pay(FUND, ALICE, 1), () -> pay(ALICE, FUND, -1),
            () -> pay(Balances.FEE_ACCOUNT, ALICE, 1), () -> pay(POOL, ALICE, 1L << 62),
            () -> pay(POOL, ALICE, Long.MAX_VALUE), () -> pay(POOL, ALICE, Long.MIN_VALUE),
            () -> host.post(POOL, ALICE, 99, 1, Purpose.OTHER, 0), () -> host.post(POOL, ALICE, USD, 1, null, 0));
    }

    @Test
    @Rule("EXT-9")
    void shouldOverdrawOnlyItsOwnCustomers() {
        accept(ALICE, limit(BUY, 100, 10).instrument(OWNED));
        accept(ALICE, limit(BUY, 100, 10).instrument(FOREIGN));
        assertThat(host.available(ALICE, USD)).isEqualTo(DEPOSIT - 1_000);
        assertThrowing(() -> pay(ALICE, POOL, DEPOSIT - 999));

        accept(ALICE, limit(BUY, 100, 10).timeInForce(TimeInForce.IOC));
        call(() -> pay(ALICE, POOL, DEPOSIT + 1));
        assertThat(usd(ALICE)).isEqualTo(-1);
    }

    @Test
    @Rule("EXT-9")
    void shouldLetATransferNameOnlyTheFund() {
        accept(transfer(1, ALICE, FUND, 10));
        assertThat(send(OPERATOR, transfer(2, FUND, ALICE, 11))).isEqualTo(Reason.INSUFFICIENT_BALANCE);
        assertThat(send(OPERATOR, transfer(3, ALICE, POOL, 1))).isEqualTo(Reason.UNKNOWN_ACCOUNT);
        assertThat(send(OPERATOR, transfer(4, ALICE, ExtensionIds.account(999, 0), 1)))
            .isEqualTo(Reason.UNKNOWN_ACCOUNT);
        accept(transfer(5, FUND, BOB, 10));
        assertThat(usd(BOB)).isEqualTo(DEPOSIT + 10);
    }

    @Test
    @Rule("EXT-9")
    void shouldLetTheExtensionVetoEveryUseOfMoney() {
        session(WALLET, ALICE, new DefineSession().trader(false).custody(true));
        accept(new DefineChannel().channel(1).custodySession(WALLET));
        accept(WALLET, new ResumeChannel().channel(1));
        accept(new RequestWithdrawal().terms(withdrawal(1)));
        accept(ALICE, limit(BUY, 100, 10).instrument(SPOT).clientOrderId(1, 1));
        accept(new AdjustBalance().account(ALICE).asset(99).deposit(1));
        script = new Script() {
            @Override
            public Reason checkDebit(final Debit debit, final int account, final int asset, final long amount) {
                note(debit, account, asset, amount);
                return Reason.WITHDRAWALS_SUSPENDED;
            }
        };
        final long hash = engine().businessHash();

        assertThat(List.of(send(ALICE, limit(BUY, 100, 20).instrument(SPOT)),
            send(ALICE, new AmendOrder().instrument(SPOT).clientOrderId(1, 1).price(105)),
            send(OPERATOR, transfer(9, ALICE, BOB, 3)),
            send(OPERATOR, transfer(9, ALICE, Balances.CORRECTIONS_ACCOUNT, 4)),
            send(OPERATOR, new AdjustBalance().account(ALICE).asset(USD).withdraw(5)),
            send(OPERATOR, new RequestWithdrawal().terms(withdrawal(2))),
            send(WALLET, new CommitWithdrawal().terms(withdrawal(1))))).containsOnly(Reason.WITHDRAWALS_SUSPENDED);
        assertThat(engine().businessHash()).isEqualTo(hash);
        accept(new AdjustBalance().account(ALICE).asset(99).withdraw(1));
        accept(new AdjustBalance().account(ALICE).asset(USD).deposit(1));
        assertThat(seen).containsExactly("ORDER 2 1 2000", "ORDER 2 1 50", "TRANSFER 2 1 3", "WITHDRAWAL 2 1 4",
            "WITHDRAWAL 2 1 5", "WITHDRAWAL 2 1 11", "COMMIT 2 1 11");
    }

    @Test
    @Rule("EXT-9")
    void shouldHoldTheMoneyOfOnlyItsOwnCustomersWhileItHasFailed() {
        trade(10);
        decide(ExtensionFixture::fail);

        assertThat(send(OPERATOR, transfer(1, ALICE, CAROL, 1))).isEqualTo(Reason.EXTENSION_FAILED);
        accept(transfer(2, CAROL, ALICE, 1));
    }

    @Test
    @Rule("EXT-9")
    void shouldNotLetATransferCombinePostingsIntoABalanceThatOverflowsATrade() {
        final long most = (1L << 62) - 1;
        call(() -> {
            pay(POOL, ALICE, most - DEPOSIT);
            pay(ExtensionIds.account(ID, 2), BOB, most - DEPOSIT);
        });
        final Reason reason = send(OPERATOR, transfer(1, BOB, ALICE, most));
        accept(ALICE, limit(SELL, 100, 10).instrument(SPOT));
        send(CAROL, limit(BUY, 100, 10).instrument(SPOT));

        assertThat(usd(CAROL)).isEqualTo(DEPOSIT - 1_000);
        assertThat(reason).isEqualTo(Reason.AMOUNT_OVERFLOW);
    }

    private static Transfer transfer(final long id, final int from, final int to, final long amount) {
        return new Transfer().requestId(new UUID(1, id)).fromAccount(from).toAccount(to).asset(USD).amount(amount);
    }

    private static Withdrawal withdrawal(final long id) {
        return new Withdrawal(new UUID(0, id), ALICE, USD, 10, 1, 1, Bytes32.parse("address"));
    }
}
