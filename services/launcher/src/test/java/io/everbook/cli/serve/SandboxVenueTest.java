package io.everbook.cli.serve;

import static io.everbook.cli.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxVenueTest {
    @Test
    void shouldFundAccountsOnceAndKeepTheDirectoryForItsFile(@TempDir final Path directory) throws IOException {
        final Path file = Files.writeString(directory.resolve("venue.yaml"),
            "assets: {USD: {decimals: 2}, ETH: {decimals: 18}}\nfirms: {7: {accounts: [70, 71], sessions: [70, 71]}}");
        final Path data = directory.resolve("data");
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(data).engine(SandboxMarket.engine()).conclude())) {
            final List<String> lines = new ArrayList<>();
            new SandboxVenue(file, lines::add).setUp(exchange);
            new SandboxVenue(file, lines::add).setUp(exchange);

            assertThat(lines).containsOnlyOnce("+ account 71: firm 7");
            assertThat(exchange.balance(71, 1)).isEqualTo(100_000_000_000L);
            assertThat(exchange.balance(71, 2)).isEqualTo(1L << 60);
            assertThat(run("serve --fix-port 0 --json-port 0 --dir " + data)).contains("was created with --venue");
        }
    }
}
