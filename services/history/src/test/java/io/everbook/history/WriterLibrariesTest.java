package io.everbook.history;

import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class WriterLibrariesTest {
    @Test
    @Tag(Suite.SYSTEM)
    void shouldWriteWithoutNettyAndQuickFix(@TempDir final Path directory) throws Exception {
        final List<String> all = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
        final List<String> lean = all.stream().filter(jar -> !jar.matches(".*(netty|quickfixj).*")).toList();
        assertThat(lean).hasSizeLessThan(all.size());
        final List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(flag -> flag.startsWith("--"))
            .forEach(command::add);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", String.join(File.pathSeparator, lean),
            Application.class.getName(), directory.toString()));

        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains("written: true")
            .doesNotContain("NoClassDefFoundError");
        assertThat(WriterFixture.rows(HistoryDatabase.sqlite(directory.resolve("history/history.db")),
            List.of("SELECT status FROM orders"))).containsExactly("FILLED", "FILLED");
    }

    /** Trades once, and stores the history. */
    static final class Application {
        private Application() {
        }

        public static void main(final String[] arguments) {
            final Path directory = Path.of(arguments[0]);
            try (EmbeddedExchange exchange = EmbeddedExchange.open(
                EmbeddedConfig.builder().directory(directory.resolve("exchange")).conclude());
                HistoryWriter writer =
                    HistoryWriter.launch(new HistoryConfig().directory(directory.resolve("history")), exchange)) {
                final TradingSession operator = exchange.logon(1, new EventListener() { });
                Stream.of(new DefineParticipant().participant(2), new DefineSession().newSession(2).participant(2),
                    new DefineInstrument().instrument(1).tickSize(1).lotSize(1)).forEach(operator::submit);
                final TradingSession trader = exchange.logon(2, new EventListener() { });
                Stream.of(Side.BUY, Side.SELL).forEach(side -> trader.submit(
                    new NewOrder().instrument(1).clientOrderId(side.name()).side(side).limit(100).quantity(1)));
                System.out.println("written: " + writer.awaitSequence(exchange.sequence(), Duration.ofMinutes(1)));
            }
        }
    }
}
