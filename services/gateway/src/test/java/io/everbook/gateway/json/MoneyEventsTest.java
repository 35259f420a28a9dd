package io.everbook.gateway.json;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Bytes32;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.Withdrawal;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.MoneyFlow;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.UUID;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class MoneyEventsTest extends JsonRig {
    private MoneyFlow flow;
    private Signer signer;

    @BeforeEach
    void addAFirmWithATradingKey() {
        final NewKey key = NewKey.pair();
        flow = new MoneyFlow(served.exchange(), served::administer);
        served.administer(SandboxMarket.key(MoneyFlow.FIRM, SandboxMarket.KEY, key));
        signer = new Signer(key);
        signers.put(MoneyFlow.TRADER, signer);
        signers.put(MoneyFlow.TREASURER, signer);
        // The response comes through the log, so the gateway has then seen the key.
        order(ANN, BID);
    }

    @Test
    void shouldReportEachChangeOnceAndShowHeldMoneyAsLocked() {
        final JsonClient line = loggedOn(MoneyFlow.TRADER);
        ask(line, "userDataStream.subscribe");
        flow.play();
        served.administer(new AdjustBalance().account(MoneyFlow.ACCOUNT).asset(MoneyFlow.ASSET).deposit(1));
        served.administer(new AdjustBalance().account(MoneyFlow.ACCOUNT).asset(MoneyFlow.ASSET).deposit(2));

        expectUpdate(line, 1_000, 1_000);
        expectPosition(line, 948, 52);
        expectPosition(line, 1_000, 0);
        expectPosition(line, 698, 302);
        expectUpdate(line, -300, 698);
        expectUpdate(line, -2, 698);
        expectUpdate(line, -98, 600);
        expectUpdate(line, -100, 500);
        expectUpdate(line, 1, 501);
        expectUpdate(line, 2, 503);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportACorrectionBeforeTheEngineHasBalanceEvents() {
        directory = directory.resolve("version-6");
        try (EmbeddedExchange old = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(SandboxMarket.engine()).conclude())) {
            final Submitter operator = old.submitter(SandboxMarket.OPERATOR);
            IntStream.rangeClosed(2, 6).forEach(each -> operator.submit(new ChangeLogicVersion().logicVersion(each)));
            SandboxMarket.market().stream().filter(each -> !(each instanceof ChangeLogicVersion))
                .forEach(each -> operator.submit(each).join());
        }
        restart(gatewayConfig());
        signers.put(ANN, served.addTrader(ANN));
        final JsonClient line = loggedOn(ANN);
        ask(line, "userDataStream.subscribe");

        served.administer(new AdjustBalance().account(ANN).asset(MoneyFlow.ASSET).deposit(1));
        expectUpdate(line, 1, 100_000_000_000_000_001L);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepHeldMoneyAndFixSequenceNumbersOverARestart() {
        trader(MoneyFlow.TRADER);
        expect(line(MoneyFlow.FIRM, "EVERBOOK-DC").logOn(signer, ""), "35=A|34=1");
        flow.play();
        served.administer(new RequestWithdrawal().terms(
            new Withdrawal(new UUID(0, 9), MoneyFlow.ACCOUNT, MoneyFlow.ASSET, 40, 0, 1, Bytes32.ZERO)));
        restart(gatewayConfig());

        expect(line(MoneyFlow.TRADER, "EVERBOOK").next(2).logOn(signer, ""), "35=A|34=2");
        expect(line(MoneyFlow.FIRM, "EVERBOOK-DC").next(2).logOn(signer, ""), "35=A|34=2");
        assertThat(call(MoneyFlow.TRADER, "GET", "account", "omitZeroBalances=true"))
            .contains("'free':'0.000460','locked':'0.000040'");
    }

    @Test
    void shouldKeepATradingKeyOutOfASessionThatMayWithdraw() {
        assertThat(call(MoneyFlow.TRADER, "GET", "account", "omitZeroBalances=true")).startsWith("200");
        assertThat(call(MoneyFlow.TREASURER, "GET", "account", "omitZeroBalances=true")).startsWith("401");
        expect(line(MoneyFlow.TREASURER, "EVERBOOK").logOn(signer, "|141=Y"), "35=5");
    }

    private static void expectUpdate(final JsonClient line, final long delta, final long free) {
        assertThat(next(line)).contains("'balanceUpdate'", "'a':'USDT','d':'" + BigDecimal.valueOf(delta, 6) + "'");
        expectPosition(line, free, 0);
    }

    private static void expectPosition(final JsonClient line, final long free, final long locked) {
        assertThat(next(line)).contains("'outboundAccountPosition'",
            "[{'a':'USDT','f':'" + BigDecimal.valueOf(free, 6) + "','l':'" + BigDecimal.valueOf(locked, 6) + "'}]");
    }
}
