package io.everbook.gateway;

import io.everbook.api.DefineParticipant;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxExchange;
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
    private final AtomicBoolean isBroken = new AtomicBoolean();
    @TempDir
    private Path directory;

    private EmbeddedConfig.Builder breakable() {
        return EmbeddedConfig.builder().directory(directory).stopPoints((point, sequence) -> {
            if (isBroken.get()) {
                throw new IllegalStateException("injected");
            }
        });
    }

    @Test
    void shouldCloseItsPortAndCallTheHandlerWhenItsExchangeFails() {
        final CompletableFuture<Throwable> reported = new CompletableFuture<>();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(breakable().conclude());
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

    @Test
    void shouldReportAnOrderInDoubtInTheWordsThatBotsRecognise() {
        final GatewayConfig config =
            SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0).onFatalError(expected -> { });
        try (SandboxExchange served =
            new SandboxExchange(breakable().engine(SandboxMarket.engine()), config, System.err::println, null);
            JsonClient bot = JsonClient.loggedOn(served.gateway().jsonPort(), 2, served.addTrader(2))) {
            isBroken.set(true);
            bot.send(JsonClient.order("bid", 1, "100"), true);

            assertThat(bot.receive()).contains("\"status\":503", "\"code\":-1007", "Execution status unknown",
                "Unknown error, please check your request or try again later.");
        }
    }

    @ParameterizedTest
    @CsvSource({"io.netty.channel.ManualIoEventLoop, everbook-bom", "io.netty., --add-modules=ALL-MODULE-PATH"})
    void shouldNameTheRemedyForAnOldOrMissingLibrary(final String absent, final String remedy) {
        assertThatThrownBy(() -> GatewayLibraries.require(name -> !name.startsWith(absent)))
            .hasMessageContaining(remedy);
    }
}
