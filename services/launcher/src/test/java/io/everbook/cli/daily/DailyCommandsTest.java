package io.everbook.cli.daily;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Explain;
import io.everbook.api.KeyRight;
import io.everbook.api.NewOrder;
import io.everbook.api.RequireApproval;
import io.everbook.api.SetName;
import io.everbook.cli.Commands;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.client.ClientConfig;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.TestCluster;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows daily.md against a real site, without that site's configuration. */
@Tag(Suite.SYSTEM)
class DailyCommandsTest {
    @TempDir
    private Path directory;
    private final TestCluster sites = new TestCluster("daily");
    private final String members = "alpha=0@" + sites.ingressEndpoint(0);

    @Test
    void shouldDoTheDaysWorkByNamesAndDecimals() throws IOException {
        try (sites) {
            sites.set("cluster.members", members).set("engine.risk", "SPOT").set("readers", "outcomes").start(0);
            sites.awaitReady(0);
            defineVenue();
            onlyTheOperatorReads();
            aDepositNeedsTwoPersonsAndIsBookedOnce();
            trade();
            lookUpOrders();
            correctAndBust();
            haltAndCancel();
            protect();
            assertThat(change("channel suspend 1")).endsWith("exit 0");
            assertThat(as("alice", "channel list")).contains("1 9 SUSPENDED");
            readReports();
            sites.succeeded();
        }
    }

    private void defineVenue() throws IOException {
        try (OperatorSession operator = open(1)) {
            Stream.of(new DefineAsset().asset(2).decimals(6),
                new DefineInstrument().instrument(1).tickSize(1).lotSize(1),
                new ChangeInstrumentTerms().instrument(1).decimals(2, 4, 8, 6),
                new ChangeInstrumentRules().instrument(1).assets(1, 2),
                new DefineAccount().account(70).participant(1), new DefineAccount().account(80).participant(1),
                new SetName().kind(NameKind.INSTRUMENT).id(1).name("BTC/USDT"),
                new SetName().kind(NameKind.ASSET).id(2).name("USDT"),
                new SetName().kind(NameKind.ACCOUNT).id(70).name("carol"),
                new AdjustBalance().account(80).asset(1).deposit(500_000_000),
                new DefineSession().newSession(2).participant(1), new DefineParticipant().participant(7),
                new DefineSession().newSession(9).participant(1).trader(false).custody(true),
                new DefineChannel().channel(1).custodySession(9),
                key(1, "alice"), key(1, "bob"), key(7, "firm"), key(1, "wall").rights(KeyRight.STATUS),
                new RequireApproval().commandTemplate(new AdjustBalance().templateId()))
                .forEach(command -> assertThat(operator.send(command)).as("%s", command).isEqualTo(Reason.NONE));
        }
    }

    private void onlyTheOperatorReads() throws IOException {
        key(1, "undefined");
        assertThat(as("firm", "show instruments")).contains("requires a key of the operator").endsWith("exit 2");
        assertThat(as("wall", "show instruments")).contains("requires a key of the operator");
        assertThat(as("undefined", "show instruments")).contains("the credentials are wrong");
    }

    private void aDepositNeedsTwoPersonsAndIsBookedOnce() {
        final String deposit = "deposit carol 1000.50 usdt --id wire-1";
        assertThat(change(deposit)).contains("AWAITS_APPROVAL").endsWith("exit 1");
        assertThat(as("bob", deposit + " --reason checked"))
            .isEqualTo("1000.500000 USDT from corrections to carol: done\nexit 0");
        assertThat(change("transfer 70 suspense 0.5 2 --id t --json")).contains("\"repeated\":false");
        assertThat(change("transfer carol suspense 0.50 USDT --id t")).contains("already booked").endsWith("exit 0");
    }

    private void trade() {
        try (OperatorSession trader = open(2)) {
            trader.send(order("bid", 70, 10_005, 20_000));
            trader.send(order("hit", 80, 10_005, 10_000).side(Side.SELL));
            trader.send(order("ask", 80, 10_100, 5_000).side(Side.SELL));
        }
    }

    private void lookUpOrders() {
        assertThat(as("alice", "show book btcusdt")).contains("SELL 101.00 0.5000 1\nBUY 100.05 1.0000 1");
        assertThat(as("alice", "show order bid --session 2")).contains("account carol", "open 1.0000");
        sites.await(() -> "the outcome of an ended order", () -> as("alice", "show order hit --session 2")
            .matches("(?s).*status FILLED.*average price 100.05.*"));
    }

    private void correctAndBust() {
        assertThat(change("trade correct BTC/USDT 1 99.5")).endsWith("exit 0");
        assertThat(as("alice", "show balance carol"))
            .contains("USDT 900.500000 800.450000 100.050000 0.000000", "\n1 1.00000000");
        assertThat(change("trade bust 1 1")).endsWith("exit 0");
    }

    private void haltAndCancel() {
        assertThat(change("halt ETH/USDT")).contains("there is no instrument").endsWith("exit 2");
        assertThat(change("halt BTC/USDT")).endsWith("exit 0");
        assertThat(change("resume BTC/USDT")).isEqualTo("resume BTC/USDT: done\nexit 0");
        assertThat(as("alice", "show instruments")).contains("BTC/USDT CONTINUOUS 0.01 0.0001");
        assertThat(change("participants approval MassCancel")).contains("AWAITS_APPROVAL");
        assertThat(as("bob", "participants approval MassCancel --reason checked")).endsWith("exit 0");
        assertThat(as("bob", "cancel --account 80 --reason asked")).contains("AWAITS_APPROVAL");
        assertThat(change("cancel --account 80 --json")).contains("\"cancelled\":1,");
        assertThat(as("alice", "show orders --participant 1")).contains(" bid ").doesNotContain(" ask ");
        assertThat(change("closing-only on")).contains("either --instrument or --account").endsWith("exit 2");
        assertThat(change("closing-only exempt --instrument BTC/USDT")).contains("only an account").endsWith("exit 2");
        assertThat(change("closing-only exempt --account carol")).endsWith("exit 0");
        assertThat(change("closing-only on --instrument BTC/USDT")).endsWith("exit 0");
        assertThat(as("alice", "show instruments")).contains("BTC/USDT CONTINUOUS 0.01 0.0001 on");
        assertThat(as("alice", "show account 70 --json")).contains("\"closingOnly\":\"exempt\"");
        assertThat(change("closing-only off --instrument BTC/USDT")).endsWith("exit 0");
        assertThat(change("kill-switch on carol")).endsWith("exit 0");
        assertThat(as("alice", "show account 70 --json"))
            .contains("\"killSwitch\":\"on\"", "\"balance\":\"1000.000000\",\"available\":\"1000.000000\"");
    }

    private void protect() {
        assertThat(change("protection set 99 BTC/USDT 1")).contains("there is no session").endsWith("exit 2");
        assertThat(change("protection set 2 BTC/USDT 0.00001")).contains("a multiple of 0.0001").endsWith("exit 2");
        assertThat(change("protection set 2 BTC/USDT 0.5 --window-ms 600000")).endsWith("exit 0");
        assertThat(change("kill-switch off carol")).endsWith("exit 0");
        try (OperatorSession trader = open(2)) {
            trader.send(order("made", 70, 10_000, 10_000));
            trader.send(order("taken", 80, 10_000, 6_000).side(Side.SELL));
        }
        assertThat(as("alice", "protection show 2 BTC/USDT")).contains("state TRIGGERED", "executed 0.6000");
        assertThat(change("protection reset 2 BTC/USDT")).endsWith("exit 0");
        assertThat(as("alice", "protection show 2 BTC/USDT"))
            .contains("state ARMED", "limit 0.5000", "window ms 600000", "executed 0.0000");
    }

    private void readReports() {
        final String audit = "audit " + sites.directory(0).resolve("journal");
        sites.await(() -> "the last command in the journal", () -> Commands.run(audit).contains("suspended=1"));
        assertThat(Commands.run(audit)).containsOnlyOnce("ALREADY_BOOKED").containsSubsequence(
            "bob approving alice", "Transfer", "(wire-1)", "BustTrade", "Reopen", "MassCancel", "ChangeAccount",
            "ProtectMarketMaker");
        assertThat(Commands.run("reconcile " + sites.directory(0))).endsWith("exit 0");
    }

    private static NewOrder order(final String id, final int account, final long price, final long quantity) {
        return new NewOrder().instrument(1).clientOrderId(id).account(account).limit(price).quantity(quantity);
    }

    private DefineKey key(final int participant, final String name) throws IOException {
        final NewKey key = NewKey.pair();
        Files.writeString(directory.resolve(name), participant + ":" + key.own());
        return new DefineKey().participant(participant).name(name).proof(key.known())
            .rights(KeyRight.RISK, KeyRight.MARKET_OPS, KeyRight.SYSTEM, KeyRight.DROP_COPY);
    }

    private OperatorSession open(final int session) {
        return OperatorSession.open(new ClientConfig().members(members).participant(1).session(session)
            .secret(TestCluster.OPERATOR_SECRET), new Explain().text("test"));
    }

    private String change(final String words) {
        return as("alice", words + " --reason ticket");
    }

    private String as(final String person, final String words) {
        return Commands.run(words + " --members " + members + " --host 127.0.0.1 --as-session 1 --credentials-file "
            + directory.resolve(person)).replaceAll(" +", " ");
    }
}
