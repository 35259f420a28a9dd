package io.everbook.gateway.sandbox;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThatCode;

class SandboxMarketTest {
    @Test
    void shouldFundHundredsOfTraders(@TempDir final Path directory) {
        try (SandboxExchange exchange = new SandboxExchange(
            directory, SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0), System.err::println)) {
            assertThatCode(() -> IntStream.range(0, 200)
                .forEach(i -> SandboxMarket.trader(SandboxMarket.FIRST_TRADER + i).forEach(exchange::administer)))
                .doesNotThrowAnyException();
        }
    }
}
