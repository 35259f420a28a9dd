package io.everbook.engine;

import io.everbook.api.Bytes32;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.Withdrawal;
import io.everbook.engine.rules.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.UUID;

import static io.everbook.engine.MoneyRig.ALICE;
import static io.everbook.engine.MoneyRig.WALLET;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A customer whose refused deposit is reversed owes money only if its refund is paid.
 */
class RefundReversalTest {
    private static final int UNKNOWN_ASSET = 9;
    private static final Bytes32 REFERENCE = Bytes32.parse("sender");

    private final MoneyRig rig = new MoneyRig();

    RefundReversalTest() {
        rig.accept(WALLET, MoneyRig.deposit(1, ALICE, 50).asset(UNKNOWN_ASSET).reference(REFERENCE));
        rig.mark();
    }

    @ParameterizedTest
    @CsvSource({"true, -50", "false, 0"})
    @Rule("DEP-3")
    void shouldLetTheOutcomeOfAClaimedRefundDecideTheDebt(final boolean paid, final long balance) {
        rig.claim(2, new Withdrawal(new UUID(1, 1), ALICE, UNKNOWN_ASSET, 50, 0, 1, REFERENCE, true));
        reverse(3);
        rig.settle(4, 2, paid);

        assertThat(rig.log.engine().balance(ALICE, UNKNOWN_ASSET)).isEqualTo(balance);
        assertThat(rig.log.engine().reserved(ALICE, UNKNOWN_ASSET)).isZero();
        assertThat(rig.log.engine().venue().outstanding(UNKNOWN_ASSET)).isEqualTo(balance);
    }

    @Test
    @Rule("DEP-3")
    void shouldDebitNothingOnceTheRefundIsCancelled() {
        reverse(2);

        assertThat(reverse(3)).containsExactly("REFUSED");
    }

    private List<String> reverse(final long entry) {
        return rig.send(WALLET,
            new ReverseDeposit().channel(1).entry(entry).deposit(1).account(ALICE).asset(UNKNOWN_ASSET).amount(50));
    }
}
