package io.everbook.cli.admin;

import io.everbook.api.Explain;
import io.everbook.api.NewOrder;
import io.everbook.cli.Commands;
import io.everbook.client.ClientConfig;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows perpetuals.md on three sites that start without the extension. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class PerpetualOperationsTest {
    @TempDir
    private Path directory;
    private final TestCluster sites = new TestCluster("perpetuals");
    private final String members = IntStream.range(0, 3)
        .mapToObj(id -> TestCluster.NAMES.get(id) + "=" + id + "@" + sites.ingressEndpoint(id))
        .collect(Collectors.joining(";"));

    @Test
    void shouldRegisterListPriceFundAndDelistAPerpetual() throws IOException {
        Files.writeString(directory.resolve("operator"), "1:" + TestCluster.OPERATOR_SECRET);
        try (sites) {
            sites.set("engine.risk", "SPOT").set("timers.profile", "WAN").startAll();
            register();
            list();
            trade();
            delist();
            final String journal = sites.directory(0).resolve("journal").toString();
            sites.await(() -> "the removal", () -> Commands.run("audit " + journal).contains("removed.yaml"));
            assertThat(Commands.run("audit " + journal))
                .containsSubsequence("ChangePolicy", "(DEFINE_PERPETUAL)", "bob approving alice", "(SETTLE_FINALLY)");
            assertThat(Commands.run("journal verify " + journal)).endsWith("exit 0");
            sites.succeeded();
        }
    }

    private void register() {
        assertThat(change("extension activate PERPETUALS")).contains("engine.extensions").endsWith("exit 2");
        sites.set("engine.extensions", "PERPETUALS");
        for (int site = 0; site < 3; site++) {
            if (site == 2) {
                assertThat(change("extension activate PERPETUALS")).doesNotEndWith("exit 0");
            }
            sites.process(site).kill();
            sites.start(site);
            sites.awaitReady(site);
        }
        sites.await(() -> "the activation", () -> change("extension activate PERPETUALS").endsWith("exit 0"));
        assertThat(as("operator", 1, "extension list")).contains("1 PERPETUALS ACTIVE");
    }

    private void list() throws IOException {
        final Path file = Files.writeString(directory.resolve("venue.yaml"),
            PerpetualVenueTest.example().replace("interval: 8h", "max-age: 1h\n      interest: 0")
                + "    keys: {" + key(5, "feed", "prices") + "}\n  1: {accounts: [70, 80], sessions: [70], keys: {"
                + key(1, "alice", "risk, market-ops, system") + "," + key(1, "bob", "risk, market-ops, system") + "}}");
        assertThat(change("venue apply " + file)).endsWith("exit 0");
        assertThat(as("alice", 1, "perpetual show")).contains("BTCUSDT-PERP CONTINUOUS UNPRICED");
        final String price = "perpetual price BTCUSDT-PERP 50000.5 --sources 0,1,2";
        assertThat(change(price)).contains("must have the role PRICES");
        assertThat(as("feed", 50, price + " --reason test")).endsWith("exit 0");
        assertThat(change("perpetual fund 250.5 USDT --from corrections --id f")).endsWith("exit 0");
        assertThat(as("alice", 1, "show balance perpetuals#insurance")).contains("USDT 250.500000");
    }

    private void trade() {
        assertThat(change("deposit 70 60000 USDT --id a")).endsWith("exit 0");
        assertThat(change("deposit 80 60000 USDT --id b")).endsWith("exit 0");
        try (OperatorSession trader = OperatorSession.open(new ClientConfig().members(members).participant(1)
            .session(70).secret(TestCluster.OPERATOR_SECRET), new Explain().text("test"))) {
            final NewOrder order = new NewOrder().instrument(1).limit(500_000).quantity(100_000_000);
            assertThat(trader.send(order.clientOrderId("a").account(70))).isEqualTo(Reason.NONE);
            assertThat(trader.send(order.clientOrderId("b").account(80).side(Side.SELL))).isEqualTo(Reason.NONE);
        }
        assertThat(as("alice", 1, "perpetual show")).contains("50000.5 50000.5 0.0000% 1.00000000 2", "USDT 250.5");
        assertThat(as("alice", 1, "perpetual show --account 80 --json"))
            .contains("\"size\":\"-1.00000000\"", "\"unrealised\":\"-0.500000\"", "\"mode\":\"CROSS\"");
        assertThat(change("perpetual end-pause BTCUSDT-PERP")).endsWith("exit 0");
        assertThat(change("perpetual allow-withdrawals USDT")).endsWith("exit 0");
    }

    private void delist() throws IOException {
        final Path file = Files.writeString(directory.resolve("removed.yaml"), "instruments: {BTCUSDT-PERP: removed}");
        final String settle = "perpetual settle BTCUSDT-PERP 50100";
        assertThat(change("venue apply " + file)).contains("must first settle all positions");
        assertThat(change(settle)).contains("must be halted first");
        assertThat(change("halt BTCUSDT-PERP")).endsWith("exit 0");
        assertThat(as("alice", 1, "participants approval ExtensionAdminCommand --reason rule")).endsWith("exit 0");
        assertThat(as("alice", 1, settle + " --reason delist")).contains("AWAITS_APPROVAL");
        assertThat(as("bob", 1, settle + " --reason checked")).endsWith("exit 0");
        sites.await(() -> "the settlement", () -> as("alice", 1, "perpetual show").contains("SETTLED"));
        assertThat(as("alice", 1, "show balance 70")).contains("USDT 60100.000000");
        assertThat(as("alice", 1, "venue apply " + file)).endsWith("exit 0");
    }

    private String key(final int firm, final String name, final String rights) throws IOException {
        final NewKey key = NewKey.pair();
        Files.writeString(directory.resolve(name), firm + ":" + key.own());
        return name + ": {key: '" + key.known() + "', rights: [" + rights + "]}";
    }

    private String change(final String words) {
        return as("operator", 1, words + " --reason ticket");
    }

    private String as(final String person, final int session, final String words) {
        return Commands.run(words + " --members " + members + " --host 127.0.0.1 --as-session " + session
            + " --credentials-file " + directory.resolve(person)).replaceAll(" +", " ");
    }
}
