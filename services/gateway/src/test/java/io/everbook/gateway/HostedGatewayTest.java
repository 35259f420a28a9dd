package io.everbook.gateway;

import io.everbook.api.DefineParticipant;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A gateway inside an application that selects its own libraries and handles fatal errors. */
class HostedGatewayTest {
    @TempDir
    private Path directory;

    @Test
    void shouldCloseItsPortAndCallTheHandlerWhenItsExchangeFails() {
        final AtomicBoolean isBroken = new AtomicBoolean();
        final CompletableFuture<Throwable> reported = new CompletableFuture<>();
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).stopPoints((point, sequence) -> {
            if (isBroken.get()) {
                throw new IllegalStateException("injected");
            }
        }).conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config);
            Gateway gateway = Gateway.launch(
                SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0).onFatalError(reported::complete),
                exchange)) {
            gateway.awaitReady();
            final Submitter operator = exchange.submitter(1);

            isBroken.set(true);
            operator.submit(new DefineParticipant().participant(2));

            assertThat(reported).succeedsWithin(Duration.ofSeconds(30));
            assertThat(reported.join()).hasStackTraceContaining("injected");
            assertThatThrownBy(gateway::awaitEnd).hasCause(reported.join());
            assertThatThrownBy(() -> SocketClient.connect(gateway.jsonPort()))
                .hasRootCauseInstanceOf(ConnectException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"io.netty.channel.ManualIoEventLoop, everbook-bom", "io.netty., --add-modules=ALL-MODULE-PATH"})
    void shouldNameTheRemedyForAnOldOrMissingLibrary(final String absent, final String remedy) {
        assertThatThrownBy(() -> GatewayLibraries.require(name -> !name.startsWith(absent)))
            .hasMessageContaining(remedy);
    }
}
