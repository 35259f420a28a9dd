package io.everbook.examples;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

/** Sends valid and invalid requests to the web exchange, which runs without replication. */
@Timeout(120)
class WebExchangeTest {
    private static final int MAX_LINES = 120;

    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPlaceCancelQueryAndStoreFills() throws Exception {
        final Path properties = Files.writeString(directory.resolve("exchange.properties"),
            "site.dir=" + directory.resolve("exchange") + "\nengine.risk=SPOT");
        final Path database = directory.resolve("fills.db");
        try (WebExchange exchange = new WebExchange(properties, WebInstance.VENUE, database);
            WebServer server = new WebServer(exchange, 0)) {
            WebInstance.await("the exchange is active", exchange::isActive);
            trade(server.port());
        }

        assertThat(WebInstance.rows(database, "SELECT trade, side, account, client_order_id, price, quantity, fee,"
            + " fee_asset FROM fills")).containsExactly(
            "1 BUY 71 b1 10005 15 751 102", "1 SELL 70 s1 10005 15 301 102",
            "2 BUY 71 b1 10010 5 250 102", "2 SELL 70 s2 10010 5 101 102");
    }

    private static void trade(final int port) {
        assertThat(WebInstance.post(port, "deposit", "70 101 100000000")).isEqualTo("200 NONE");
        assertThat(WebInstance.post(port, "deposit", "71 102 10000000")).isEqualTo("200 NONE");
        assertThat(WebInstance.post(port, "place", "70 s1 BTC/USDT SELL 0.015 100.05"))
            .isEqualTo("200 ACCEPTED executed 0.000");
        WebInstance.post(port, "place", "70 s2 BTC/USDT SELL 0.010 100.10");
        assertThat(WebInstance.post(port, "place", "71 b1 BTC/USDT BUY 0.020 100.10"))
            .isEqualTo("200 ACCEPTED executed 0.020");
        assertThat(WebInstance.post(port, "place", "71 b1 BTC/USDT BUY 0.020 100.10"))
            .isEqualTo("200 DUPLICATE_CLIENT_ORDER_ID");
        assertThat(WebInstance.post(port, "orders", "70 BTC/USDT")).isEqualTo("200 [s2 SELL 0.005 at 100.10]");
        assertThat(WebInstance.post(port, "depth", "BTC/USDT SELL")).isEqualTo("200 [0.005 at 100.10]");
        assertThat(WebInstance.post(port, "cancel", "70 s2 BTC/USDT")).isEqualTo("200 CANCELLED");
        assertThat(WebInstance.post(port, "balances", "70")).isEqualTo("200 [BTC 0.98000000, USDT 2.000848]");

        assertThat(WebInstance.post(port, "place", "71 b2 BTC/USDT BUY 0.020 100.03"))
            .isEqualTo("400 100.03 is not a multiple of the step 0.05");
        assertThat(WebInstance.post(port, "place", "71 b2 ETH/USDT BUY 1 1"))
            .isEqualTo("400 there is no instrument ETH/USDT");
        assertThat(WebInstance.post(port, "place", "72 b2 BTC/USDT BUY 1 1")).startsWith("400 ").contains("session 72");
        assertThat(WebInstance.post(port, "place", "71")).startsWith("400 ");
    }

    /** It counts every line that is not blank, a comment or an import, even one with only a brace. */
    @Test
    void shouldStayShort() throws IOException {
        final String source = Files.readString(
            WebInstance.ROOT.resolve("examples/src/main/java/io/everbook/examples/WebExchange.java"));

        assertThat(source.lines().map(String::strip).filter(line -> !line.matches("|(import|package) .*|/?\\*.*")))
            .hasSizeBetween(MAX_LINES / 2, MAX_LINES);
    }
}
