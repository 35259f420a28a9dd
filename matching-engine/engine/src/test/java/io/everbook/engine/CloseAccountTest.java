package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.CloseAccount;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.RaiseLimits;
import io.everbook.api.SetFees;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Closing accounts. The engine is restored from a snapshot after every command.
 */
class CloseAccountTest {
    private static final String DONE = "DONE";
    private static final int BUYER = 5;
    private static final int SELLER = 6;

    private EngineConfig config;
    private EngineRig rig;
    private long clientId;

    @Test
    @Rule("ACC-1")
    void shouldRefuseWhileTheAccountIsInUseOrHoldsAnything() {
        start(EngineConfig.builder().logicVersion(LOGIC_VERSION).positionRisk(), 7);
        assertThat(Stream.of(0, -1, 9).map(this::close)).containsOnly("UNKNOWN_ACCOUNT");

        accept(OPERATOR, new ChangeSession().targetSession(101).account(BUYER));
        assertThat(close(BUYER)).isEqualTo("ACCOUNT_IN_USE");
        accept(OPERATOR, new ChangeSession().targetSession(101));
        order(BUYER, Side.BUY);
        assertThat(close(BUYER)).isEqualTo("ACCOUNT_IN_USE");
        order(SELLER, Side.SELL);
        empty(BUYER);
        assertThat(close(BUYER)).as("a position").isEqualTo("ACCOUNT_NOT_EMPTY");
        trade(SELLER, BUYER);
        accept(OPERATOR, new AdjustBalance().account(BUYER).asset(1).deposit(1));
        assertThat(close(BUYER)).as("a balance").isEqualTo("ACCOUNT_NOT_EMPTY");
        empty(BUYER);

        assertThat(close(BUYER)).isEqualTo(DONE);
        assertThat(close(BUYER)).isEqualTo("UNKNOWN_ACCOUNT");
        assertThat(send(101, limit(99, Side.BUY, 100, 10).account(BUYER))).isEqualTo("UNKNOWN_ACCOUNT");
    }

    @ParameterizedTest
    @CsvSource({"5, 5", "5, 9", "6, 9"})
    @Rule("ACC-1")
    void shouldNeverBustAnOldTradeAgainstTheNextOwnerOfThePlace(final int closed, final int next) {
        start(EngineConfig.builder().logicVersion(LOGIC_VERSION).spotRisk(), 7);
        fund(BUYER);
        fund(SELLER);
        trade(BUYER, SELLER);
        empty(closed);
        assertThat(define(9)).isEqualTo("TOO_MANY");

        assertThat(close(closed)).isEqualTo(DONE);
        assertThat(bust(1)).isEqualTo("ACCOUNT_CLOSED");
        assertThat(define(next)).isEqualTo(DONE);
        fund(next);
        trade(next, BUYER + SELLER - closed);

        assertThat(bust(1)).isEqualTo("ACCOUNT_CLOSED");
        assertThat(bust(2)).isEqualTo(DONE);
        assertThat(Stream.of(1, 2).map(asset -> rig.engine().balance(next, asset))).containsOnly(10_000L);
    }

    @Test
    void shouldForgetTheOnlyFeeRatesAndTheKillSwitch() {
        start(EngineConfig.builder().logicVersion(LOGIC_VERSION), 7);
        accept(OPERATOR, new SetFees().account(BUYER).rates(1_000, 1_000));
        accept(OPERATOR, new ChangeAccount().account(BUYER).enabled(false));
        order(SELLER, Side.SELL);

        assertThat(close(BUYER)).isEqualTo(DONE);
        assertThat(define(BUYER)).isEqualTo(DONE);

        assertThat(rig.send(101, limit(99, Side.BUY, 100, 10).account(BUYER)))
            .as("an acceptance and two fills, but no fee").hasSize(3);
    }

    @Test
    void shouldNotGrowWhileAccountsComeAndGo() {
        start(EngineConfig.builder().logicVersion(LOGIC_VERSION).positionRisk(), 7);
        close(SELLER);
        final Set<Long> hashes = new HashSet<>();
        for (int id = 100_000; id < 100_010; id++) {
            define(id);
            fund(id);
            accept(OPERATOR, new SetFees().account(id).rates(1, 1));
            empty(id);
            close(id);
            hashes.add(rig.engine().businessHash());
        }
        assertThat(hashes).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"6, 1048576, UNKNOWN_TEMPLATE", "7, 16777215, DONE"})
    void shouldDependOnTheLogicVersion(final int version, final int maxAccounts, final String closing) {
        start(EngineConfig.builder().logicVersion(LOGIC_VERSION), version);

        assertThat(close(BUYER)).isEqualTo(closing);
        assertThat(send(OPERATOR, new RaiseLimits().maxAccounts(maxAccounts + 1))).isEqualTo("INVALID_FIELD");
        assertThat(send(OPERATOR, new RaiseLimits().maxAccounts(maxAccounts))).isEqualTo(DONE);
    }

    private void start(final EngineConfig.Builder builder, final int version) {
        config = builder.logicVersion(version).maxAccounts(2).conclude();
        rig = new EngineRig(config).readyToTrade();
        accept(OPERATOR, new ChangeInstrumentRules().instrument(7).assets(1, 2));
        define(BUYER);
        define(SELLER);
    }

    private String define(final int account) {
        return send(OPERATOR, new DefineAccount().account(account).participant(10));
    }

    private String close(final int account) {
        return send(OPERATOR, new CloseAccount().account(account));
    }

    private String bust(final long tradeId) {
        return send(OPERATOR, new BustTrade().instrument(7).bust(tradeId));
    }

    private void fund(final int account) {
        for (int asset = 1; asset <= 2; asset++) {
            accept(OPERATOR, new AdjustBalance().account(account).asset(asset).deposit(10_000));
        }
    }

    private void empty(final int account) {
        for (int asset = 1; asset <= 2; asset++) {
            final long balance = rig.engine().balance(account, asset);
            final AdjustBalance adjust = new AdjustBalance().account(account).asset(asset);
            if (balance != 0) {
                accept(OPERATOR, balance > 0 ? adjust.withdraw(balance) : adjust.deposit(-balance));
            }
        }
    }

    private void trade(final int buyer, final int seller) {
        order(buyer, Side.BUY);
        order(seller, Side.SELL);
    }

    private void order(final int account, final Side side) {
        accept(101, limit(++clientId, side, 100, 10).account(account));
    }

    private void accept(final int session, final Command<?> command) {
        assertThat(send(session, command)).isEqualTo(DONE);
    }

    private String send(final int session, final Command<?> command) {
        final List<String> events = rig.send(session, command);
        rig.engine(SnapshotCopy.of(rig.engine(), config));
        final String text = String.join(" ", events);
        return text.contains("REJECTED") || text.contains("REFUSED") ? text.substring(text.lastIndexOf(' ') + 1) : DONE;
    }
}
