package io.everbook.engine.reference;

import io.everbook.protocol.WithdrawalState;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static io.everbook.engine.reference.ChannelGenerator.CASH;
import static io.everbook.engine.reference.ChannelGenerator.WALLET;
import static io.everbook.engine.reference.ChannelGenerator.of;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares both engines at the bounds of the money rules that random worlds are too short to reach.
 */
class CustodyBoundsTest {
    private static final int ACCOUNT = 11;
    private static final int RESTORE_EVERY = 1_000;

    private final Tally tally = new Tally();
    private final DifferentialRun run =
        new DifferentialRun(new Limits(1, 64, 64, 128, 64, 16), ReferenceEngine::new, tally, RESTORE_EVERY);
    private int steps;

    CustodyBoundsTest() {
        final CommandGenerator generator = new CommandGenerator(-1, run.reference, run.player);
        while (steps++ < generator.setupLength()) {
            run.play(generator.next());
        }
        send(of(CommandBytes.RESUME_CHANNEL, WALLET).putI32(56, 1));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldBoundTheWithdrawalsOfAnAccountOfAPageAndOfAMark() {
        deposit(1, 2_000);
        for (int id = 1; id <= 1_025; id++) {
            final WithdrawalTerms terms =
                new WithdrawalTerms(new ClientId(0, id), 1, 0, ClientId.NONE, ClientId.NONE, ACCOUNT, CASH, 1, 0);
            send(terms.write(of(CommandBytes.REQUEST_WITHDRAWAL, 1), 48));
            send(terms.write(of(CommandBytes.COMMIT_WITHDRAWAL, WALLET), 48));
        }
        IntStream.of(0, 767, 768)
            .forEach(after -> send(of(CommandBytes.QUERY_CHANNEL, 1).putI64(48, after).putI32(56, 1)));
        final CommandBytes mark = of(CommandBytes.MARK_SAFE, 0).putI64(48, run.engine().sequence()).putI32(60, -1);

        for (final int released : List.of(1_000, 1_024)) {
            run.play(new Step(++steps, 0, 0, mark).restoreAfter(true));
            assertThat(run.engine().money().withdrawals(WithdrawalState.RELEASED)).isEqualTo(released);
        }
        assertThat(tally.of("money RequestWithdrawal TOO_MANY")).isOne();
        assertThat(tally.of("rule CHN-4")).isEqualTo(2);
    }

    @Test
    void shouldRememberTheContentOfTheLatestEntriesOnly() {
        IntStream.rangeClosed(1, 5_000).forEach(entry -> deposit(entry, entry));

        deposit(904, 1);
        deposit(905, 1);
        deposit(905, 905);

        assertThat(tally.of("money Deposit NULL_VAL")).isOne();
        assertThat(tally.of("money Deposit ID_REUSED")).isOne();
    }

    @Test
    void shouldReportAChangeToTheSessionsThatWereDefinedFirst() {
        for (int id = 170; id > 100; id--) {
            send(DefinitionGenerator.session(1, new int[] {id, 2, 1, ReferenceSession.TRADER}, 0));
        }
        IntStream.rangeClosed(101, 170)
            .forEach(id -> send(of(CommandBytes.CHANGE_SESSION, 1).putI32(48, id).putI32(52, ACCOUNT)));

        deposit(1, 1);

        assertThat(tally.of("balance DEPOSIT")).isEqualTo(64);
    }

    @Test
    void shouldKeepBalancesWithinSixtyThreeBits() {
        deposit(1, 1);
        send(of(CommandBytes.REVERSE_DEPOSIT, WALLET).putI64(48, 2).putI64(56, 1).putI64(64, Long.MAX_VALUE)
            .putI32(104, 1).putI32(108, 21).putI32(112, CASH));
        deposit(3, Long.MAX_VALUE - 1);
        send(of(CommandBytes.ADJUST_BALANCE, 1).putI32(52, CASH).putI64(56, 1));

        deposit(4, 1);
        send(of(CommandBytes.TRANSFER, 1).putI64(48, 1).putI64(64, 1).putI32(76, ACCOUNT).putI32(80, CASH));
        // This takes the available balance to -2^63, which must not be reported, because it is the null value.
        send(new WithdrawalTerms(new ClientId(0, 1), 1, 0, ClientId.NONE, ClientId.NONE, 21, CASH, 1, 0)
            .write(of(CommandBytes.CLAIM_WITHDRAWAL, WALLET).putI64(48, 5), 56));

        assertThat(List.of("money Deposit REFUSED", "money Transfer AMOUNT_OVERFLOW", "balance HOLD"))
            .allMatch(what -> tally.of(what) == 1);
    }

    private void deposit(final long entry, final long amount) {
        send(of(CommandBytes.DEPOSIT, WALLET).putI64(48, entry).putI64(56, amount).putI32(96, 1).putI32(100, ACCOUNT)
            .putI32(104, CASH));
    }

    private void send(final CommandBytes c) {
        run.play(new Step(++steps, 1, 0, c).numberFromNext(0).restoreAfter(steps % RESTORE_EVERY == 0));
    }
}
