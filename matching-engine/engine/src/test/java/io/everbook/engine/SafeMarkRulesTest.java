package io.everbook.engine;

import io.everbook.api.AwaitSafe;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.SetSafety;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.MoneyRig.ALICE;
import static io.everbook.engine.MoneyRig.SITES;
import static io.everbook.engine.MoneyRig.TREASURER;
import static io.everbook.engine.MoneyRig.WALLET;
import static io.everbook.engine.MoneyRig.deposit;
import static io.everbook.engine.MoneyRig.terms;
import static org.assertj.core.api.Assertions.assertThat;

/** Which marks the engine accepts, and what they release. */
class SafeMarkRulesTest {
    private final MoneyRig rig = new MoneyRig();

    @BeforeEach
    void fund() {
        rig.accept(WALLET, deposit(1, ALICE, 10_000));
    }

    @Test
    @Rule({"SAF-1", "SAF-2"})
    void shouldReleaseOnlyAtAMarkThatCoversTheCommitOnTheDesignatedStandby() {
        rig.log.decree(SITES, DecreeKind.NAME_HEIR, decree -> decree.target(3));
        rig.requestAndCommit(terms(1, 1));
        final long commit = rig.log.engine().sequence();

        assertThat(rig.view().awaitedSequence(0)).isEqualTo(commit);
        assertThat(rig.mark(SITES, 0, commit + 1, 3)).as("its own record").isEmpty();
        assertThat(rig.mark(SITES, 0, commit, 4)).as("another standby").isEmpty();
        assertThat(rig.mark(SITES, 35, commit, 3)).as("another generation").isEmpty();
        assertThat(rig.mark(WALLET, 0, commit, 3)).as("not a site").isEmpty();
        assertThat(rig.mark(SITES, 0, commit - 1, 3)).containsExactly("1 safe");
        assertThat(rig.mark(SITES, 0, commit, 3)).containsExactly("1 safe", "104 #1 RELEASED", "301 #1 RELEASED");
        assertThat(rig.mark(SITES, 0, 1, 3)).isEmpty();
        assertThat(rig.view().safeSequence()).isEqualTo(commit);

        assertThat(rig.mark()).as("no standby").isEmpty();
        rig.accept(OPERATOR, new SetSafety().level(SafetyLevel.DISK));
        assertThat(rig.mark()).containsExactly("1 safe");
    }

    @Test
    @Rule("SAF-3")
    void shouldReleaseABacklogInOrderWhileTradingContinues() {
        for (int id = 1; id <= 1_024; id++) {
            rig.accept(TREASURER, new RequestWithdrawal().terms(terms(id, 1)));
        }
        assertThat(rig.request(terms(2_000, 1))).containsExactly("TOO_MANY");
        for (int id = 1_001; id >= 1; id--) {
            rig.accept(WALLET, new CommitWithdrawal().terms(terms(id, 1)));
        }

        assertThat(rig.mark()).hasSize(2_001).endsWith("301 #2 RELEASED");
        assertThat(rig.order(101, Side.BUY)).as("no reject").isEmpty();
        assertThat(rig.view().waitingSinceNs()).isEqualTo(1_000);
        assertThat(rig.mark(SITES, 0, rig.view().awaitedSequence(0), -1))
            .containsExactly("104 #1 RELEASED", "301 #1 RELEASED");
        assertThat(rig.view().waitingSinceNs()).isZero();
    }

    @Test
    @Rule("SAF-6")
    void shouldNotifyASessionOfItsFirstAndItsLatestRequest() {
        final long first = rig.log.engine().sequence() + 1;
        for (int i = 0; i < 3; i++) {
            rig.send(101, new AwaitSafe());
        }

        assertThat(rig.mark(SITES, 0, first, -1)).containsExactly("1 safe", "101 safe");
        assertThat(rig.mark(SITES, 0, first + 1, -1)).containsExactly("1 safe");
        assertThat(rig.mark(SITES, 0, first + 2, -1)).containsExactly("1 safe", "101 safe");
        assertThat(rig.view().awaitedSequence(0)).isZero();
    }

    @Test
    @Rule("SAF-6")
    void shouldAskForAPeriodicMarkOnlyAfterNewRecords() {
        rig.accept(OPERATOR, new SetSafety().intervalNs(100_000_000));
        rig.mark();
        assertThat(rig.view().awaitedSequence(100_001_000)).isZero();

        rig.order(101, Side.BUY);
        assertThat(rig.view().awaitedSequence(100_000_999)).isZero();
        assertThat(rig.view().awaitedSequence(100_001_000)).isEqualTo(rig.view().safeSequence() + 1);
    }
}
